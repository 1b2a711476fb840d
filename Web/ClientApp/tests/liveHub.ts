import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { onTestFinished, vi } from 'vitest'
import type { Events } from '@/shared/api/wire'
import { useLive } from '@/shared/stores/live'

/** Runs a composable in a page that lasts as long as the test. */
export async function inPage<T>(use: () => T): Promise<T> {
  let view!: T
  const page = mount({ setup: () => ((view = use()), () => undefined) })
  onTestFinished(() => page.unmount())
  await flushPromises()
  return view
}

/** A hub whose answers and pushes arrive in the order that a test chooses. */
export function liveHub() {
  setActivePinia(createPinia())
  const unanswered: { path: string; done: (answer: Response) => void }[] = []
  vi.stubGlobal('fetch', (path: string) => new Promise((done) => unanswered.push({ path, done })))
  onTestFinished(() => void vi.unstubAllGlobals())
  const { connection } = useLive()
  const [on, onUp] = [vi.spyOn(connection, 'on'), vi.spyOn(connection, 'onUp')]
  vi.spyOn(connection, 'invoke').mockResolvedValue({ ok: true })

  return {
    isAsked: (path: string) => unanswered.some((it) => it.path === path),
    /** Answers the oldest request for that path. */
    async answer(path: string, body: object) {
      const at = unanswered.findIndex((it) => it.path === path)
      if (at < 0) throw new Error(`${path} is not among ${unanswered.map((it) => it.path).join(', ')}`)
      unanswered.splice(at, 1)[0]!.done(Response.json(body))
      await flushPromises()
    },
    async push<E extends keyof Events>(event: E, content: Events[E]) {
      for (const [heard, handler] of on.mock.calls) if (heard === event) handler(content as never)
      await flushPromises()
    },
    async connect() {
      for (const [up] of onUp.mock.calls) up()
      await flushPromises()
    },
  }
}
