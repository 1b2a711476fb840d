import { afterAll } from 'vitest'
import './date'

// Test files share one window. A timer that outlived its file would send its request to the next file's server.
const { setTimeout: later, setInterval: repeatedly } = globalThis
const timers: ReturnType<typeof later>[] = []

const remembering = (start: typeof repeatedly) =>
  new Proxy(start, {
    apply(target, self, parameters) {
      const timer = Reflect.apply(target, self, parameters) as ReturnType<typeof later>
      timers.push(timer)
      return timer
    },
  })

Object.assign(globalThis, { setTimeout: remembering(later), setInterval: remembering(repeatedly) })

afterAll(() => {
  for (const timer of timers) clearTimeout(timer)
  Object.assign(globalThis, { setTimeout: later, setInterval: repeatedly })
})
