import { afterEach, expect, it, vi } from 'vitest'
import { call } from '@/shared/api/http'

const BUSY = { rule: 'hub.busy', zh: '忙', en: 'Busy' }
const busy = async () => Response.json(BUSY, { status: 503, headers: { 'Retry-After': '1' } })

afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

it('sends a request again after the time that a busy hub names', async () => {
  vi.useFakeTimers()
  const fetch = vi.fn(async () => Response.json({ id: 7 })).mockImplementationOnce(busy)
  vi.stubGlobal('fetch', fetch)
  const answer = call('POST', '/api/suggestions', { requestId: 'r-1' })

  await vi.advanceTimersByTimeAsync(999)
  expect(fetch).toHaveBeenCalledTimes(1)
  await vi.advanceTimersByTimeAsync(2_000)

  expect(await answer).toEqual({ id: 7 })
  expect(fetch.mock.calls[1]).toEqual(fetch.mock.calls[0])
})

it('says that the hub is busy after four attempts', async () => {
  vi.useFakeTimers()
  vi.stubGlobal('fetch', vi.fn(busy))
  const answer = call('GET', '/api/today').catch((error) => error.refusal)

  await vi.advanceTimersByTimeAsync(10_000)

  expect(await answer).toEqual(BUSY)
  expect(fetch).toHaveBeenCalledTimes(4)
})
