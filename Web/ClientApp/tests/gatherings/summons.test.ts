import { mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { defineComponent, nextTick } from 'vue'
import type { News } from '@/shared/api/wire'
import { useRead } from '@/shared/live/useRead'
import { useLive } from '@/shared/stores/live'
import { useNowStore } from '@/shared/stores/now'
import { useStudy } from '@/shared/stores/study'

const read: string[] = []
/** How far what was shown reaches beyond the moment of the request. */
const late: number[] = []
let visibility: DocumentVisibilityState = 'visible'
const look = (at: DocumentVisibilityState) => {
  visibility = at
  document.dispatchEvent(new Event('visibilitychange'))
}
const summons = { kind: 'opened', gathering: { id: 'g-1', node: 'b-1', state: 'open' } } as News

beforeEach(() => {
  vi.useFakeTimers()
  setActivePinia(createPinia())
  read.length = 0
  late.length = 0
  visibility = 'visible'
  vi.spyOn(document, 'visibilityState', 'get').mockImplementation(() => visibility)
  vi.stubGlobal('fetch', async (path: string, request: { body?: string }) => {
    if (path !== '/api/me/inbox/read') return new Response(null, { status: 204 })
    const { place, until } = JSON.parse(request.body!)
    read.push(place)
    late.push(until - Date.now())
    return new Response(null, { status: 204 })
  })
})
afterEach(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
  vi.useRealTimers()
})

function hear(event: 'news' | 'notice' | 'study', body: object) {
  const connection = useLive().connection as unknown as { dispatch(event: string, body: unknown): void }
  connection.dispatch(event, body)
}

it('a visible page tells within eight seconds that it has shown a summons, once', async () => {
  useNowStore()
  hear('news', summons)
  await vi.advanceTimersByTimeAsync(8_000)
  look('hidden')
  look('visible')
  await vi.advanceTimersByTimeAsync(8_000)
  expect(read).toEqual(['g-1'])
  // It says when it has shown it, not when it tells.
  expect(late[0]).toBeLessThanOrEqual(0)
})

it('a page that nobody looks at tells nothing until somebody does', async () => {
  useNowStore()
  look('hidden')
  hear('news', summons)
  await vi.advanceTimersByTimeAsync(60_000)
  expect(read).toEqual([])
  look('visible')
  await vi.advanceTimersByTimeAsync(8_000)
  expect(read).toEqual(['g-1'])
})

it('Today is read once a seat that was left is free, so that it shows nobody where they are no more', async () => {
  const asked: string[] = []
  vi.stubGlobal('fetch', async (path: string) => (asked.push(path), new Response('{}')))
  let free = () => undefined as void
  useLive().connection.left = new Promise<void>((done) => (free = done))
  const read = useNowStore().load()
  await nextTick()
  expect(asked).toEqual([])
  free()
  await read
  expect(asked).toEqual(['/api/now'])
})

it.each([
  { calm: true, age: 1_000, again: [] },
  { calm: true, age: 6_000, again: ['/api/now', '/api/study'] },
  { calm: undefined, age: 1_000, again: ['/api/now', '/api/study'] },
])('Today is read again on connecting only if news may have been missed: $calm, $age ms', async (given) => {
  const asked: string[] = []
  vi.stubGlobal('fetch', async (path: string) => (asked.push(path), new Response('{"items":[]}')))
  await Promise.all([useNowStore().load(), useStudy().load()])
  await vi.advanceTimersByTimeAsync(given.age)
  asked.length = 0
  const { connection } = useLive()
  const hello = { serverAt: Date.now(), calm: given.calm, points: [] }
  ;(connection as unknown as { options: object }).options = {
    ...(connection as unknown as { options: object }).options,
    wire: () => ({ on() {}, onclose() {}, start() {}, invoke: () => hello }),
  }
  connection.start()
  await vi.advanceTimersByTimeAsync(0)
  expect(connection.status).toBe('live')
  expect(asked.filter((path) => path === '/api/now' || path === '/api/study').sort()).toEqual(given.again)
})

it('news that overtakes a slow answer is not lost', async () => {
  localStorage.clear()
  const [old, fresh] = ['s-old', 's-new'].map((id) => ({ id, at: Date.now(), level: 0, column: 'news' }))
  const week = { monday: '2020-01-06', items: [old], urgent: [old], corrected: [], replies: [] }
  let arrive = () => undefined as void
  const slow = new Promise<void>((done) => (arrive = done))
  vi.stubGlobal('fetch', async (path: string) => {
    await slow
    return Response.json(path === '/api/study' ? week : { live: [], planned: [] })
  })
  const [now, study] = [useNowStore(), useStudy()]
  const read = Promise.all([now.load(), study.load()])
  await vi.advanceTimersByTimeAsync(0)

  hear('study', { kind: 'gone', id: 's-old' })
  hear('study', { kind: 'new', id: 's-new', item: fresh })
  hear('news', summons)
  arrive()
  await read

  expect(study.week).toMatchObject({ items: [{ id: 's-new' }], urgent: [] })
  expect(now.view?.live).toMatchObject([{ id: 'g-1' }])
})

it('read on another device, a hidden page stops calling and the one that is looked at goes on', async () => {
  const now = useNowStore()
  hear('news', summons)
  hear('notice', { kind: 'inbox', id: 'g-1' })
  await nextTick()
  expect(now.summons).toBeDefined()
  look('hidden')
  hear('notice', { kind: 'inbox', id: 'g-1' })
  expect(now.summons).toBeUndefined()
})

it('what is said to me is read at once where I am looking, and on a hidden page once I look', async () => {
  const page = mount(defineComponent({ setup: () => (useRead('chat-b-1'), () => null) }))
  expect(read).toEqual(['chat-b-1'])
  hear('notice', { kind: 'answered', id: 'chat-b-2' })
  hear('notice', { kind: 'answered', id: 'chat-b-1' })
  expect(read).toHaveLength(2)
  look('hidden')
  hear('notice', { kind: 'answered', id: 'chat-b-1' })
  expect(read).toHaveLength(2)
  look('visible')
  look('visible')
  expect(read).toHaveLength(3)
  page.unmount()
  hear('notice', { kind: 'answered', id: 'chat-b-1' })
  expect(read).toHaveLength(3)
})
