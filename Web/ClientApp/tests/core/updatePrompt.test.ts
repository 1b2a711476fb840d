import { mount } from '@vue/test-utils'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createRouter, createWebHistory } from 'vue-router'
import UpdatePrompt from '@/shared/shell/UpdatePrompt.vue'

const register = vi.hoisted(() => vi.fn())
vi.mock('workbox-window', () => ({
  Workbox: class {
    register = register
    addEventListener() {}
  },
}))

async function open(path: string, controller?: object) {
  vi.stubGlobal('navigator', { serviceWorker: { controller } })
  const router = createRouter({ history: createWebHistory(), routes: [{ path: '/:any(.*)', component: {} }] })
  await router.push(path)
  mount(UpdatePrompt, { global: { plugins: [router] } })
  return router
}

async function registeredAfter(ms: number) {
  await vi.advanceTimersByTimeAsync(ms)
  await vi.dynamicImportSettled()
  return register.mock.calls.length
}

describe('the service worker', () => {
  beforeEach(() => {
    register.mockClear()
    vi.useFakeTimers()
    vi.stubEnv('PROD', true)
  })
  afterEach(() => {
    vi.useRealTimers()
    vi.unstubAllEnvs()
    vi.unstubAllGlobals()
  })

  it.each([
    ['/', undefined],
    ['/room/g-1', {}],
  ])('is registered at once at %s', async (path, controller) => {
    await open(path, controller)
    expect(await registeredAfter(0)).toBe(1)
  })

  it('waits for one to ten minutes on a first visit to a room', async () => {
    await open('/room/g-1')
    expect(await registeredAfter(59_999)).toBe(0)
    expect(await registeredAfter(540_001)).toBe(1)
  })

  it('waits no longer once the member has left the room', async () => {
    const router = await open('/room/g-1')
    await router.push('/notices')
    expect(await registeredAfter(0)).toBe(1)
  })
})
