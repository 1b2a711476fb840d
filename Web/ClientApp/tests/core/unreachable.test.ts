import { mount } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { expect, it, onTestFinished, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import { i18n, useLocale } from '@/shared/i18n'
import Unreachable from '@/shared/shell/Unreachable.vue'
import { useSession } from '@/shared/stores/session'

it('asks by itself until the hub is back, and keeps the address', async () => {
  await useLocale('zh')
  const router = createRouter({
    history: createMemoryHistory(),
    routes: [{ path: '/room', component: Unreachable }],
  })
  await router.push('/room?code=1')
  vi.useFakeTimers()
  const fetch = vi.fn().mockRejectedValue(new TypeError('Failed to fetch'))
  vi.stubGlobal('fetch', fetch)
  const page = mount(Unreachable, { global: { plugins: [i18n, router, createPinia()] } })
  onTestFinished(() => {
    page.unmount()
    vi.useRealTimers()
    vi.unstubAllGlobals()
  })

  await vi.advanceTimersByTimeAsync(20_000)
  expect(useSession().state).toBe('unknown')
  fetch.mockResolvedValue({
    ok: true,
    headers: new Headers(),
    text: async () => '{"member":"m-1","offices":[]}',
  })
  await vi.advanceTimersByTimeAsync(3_000)

  expect(useSession().state).toBe('in')
  expect(router.currentRoute.value.fullPath).toBe('/room?code=1')
  fetch.mockClear()
  await vi.advanceTimersByTimeAsync(60_000)
  expect(fetch).not.toHaveBeenCalled()
})
