import { afterEach, expect, it, vi } from 'vitest'
import { effectScope, nextTick, ref } from 'vue'
import { useKeptConnection } from '@/member/gatherings/room/useKeptConnection'

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it.each([
  ['https:', 7],
  ['http:', 0],
])('over %s a chair asks %i times a minute, and not after the meeting', async (protocol, times) => {
  vi.useFakeTimers()
  const ask = vi.fn(() => Promise.reject(new TypeError('offline')))
  vi.stubGlobal('fetch', ask)
  vi.stubGlobal('location', { protocol })
  const [page, isOpen] = [effectScope(), ref(true)]
  page.run(() => useKeptConnection(() => isOpen.value))

  await vi.advanceTimersByTimeAsync(60_000)
  isOpen.value = false
  await nextTick()
  await vi.advanceTimersByTimeAsync(60_000)
  page.stop()

  expect(ask).toHaveBeenCalledTimes(times)
})
