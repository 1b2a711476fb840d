import { afterEach, expect, test, vi } from 'vitest'

afterEach(() => vi.unstubAllGlobals())

test.each([
  ['afterWarning', 'http://hub.test:5080'],
  ['everybodyAfterWarning', 'https://hub.test:5080'],
  ['everybody', 'https://hub.test:5080'],
])('where speakers are %s, links made over HTTPS lead to %s', async (speakers, origin) => {
  vi.resetModules()
  vi.stubGlobal('location', new URL('https://hub.test:5080/console/g-1'))
  vi.stubGlobal('fetch', async () => new Response(JSON.stringify({ speakers, sharedOrigin: origin })))
  const { httpsKnown, isSelfMade, sharedOrigin } = await import('@/shared/pages/https')

  await httpsKnown

  expect([sharedOrigin(), isSelfMade()]).toEqual([origin, speakers !== 'everybody'])
})

test('links made on the hub’s own machine lead to its address in the network', async () => {
  vi.resetModules()
  vi.stubGlobal('location', new URL('http://127.0.0.1:5080/console/g-1'))
  const view = { speakers: 'everybodyAfterWarning', sharedOrigin: 'https://192.168.1.20:5080' }
  vi.stubGlobal('fetch', async () => new Response(JSON.stringify(view)))
  const { isSelfMade, sharedOrigin } = await import('@/shared/pages/https')

  await vi.waitFor(() => expect(sharedOrigin()).toBe(view.sharedOrigin))

  expect(isSelfMade()).toBe(false)
})
