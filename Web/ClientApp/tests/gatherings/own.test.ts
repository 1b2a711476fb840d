import { mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { defineComponent, nextTick, ref } from 'vue'
import { useDraft } from '@/member/gatherings/room/useDraft'
import { useEarned } from '@/member/gatherings/room/useEarned'
import type { RoomItem } from '@/shared/live/roomItem'
import { useLive } from '@/shared/stores/live'
import { useOwn } from '@/shared/stores/own'
import { usePoints } from '@/shared/stores/points'

/** The hub's side of it, as every device reads it. */
const hub = { drafts: [] as { place: string; text: string }[], muted: [], points: 0 }
const settle = () => vi.advanceTimersByTimeAsync(2_000)

beforeEach(() => {
  vi.useFakeTimers()
  setActivePinia(createPinia())
  localStorage.clear()
  Object.assign(hub, { drafts: [], points: 0 })
  vi.stubGlobal('fetch', async (path: string, request: { method: string; body?: string }) => {
    const { place, text, points } = JSON.parse(request.body ?? '{}')
    if (path.endsWith('/drafts'))
      hub.drafts = [...hub.drafts.filter((one) => one.place !== place), ...(text ? [{ place, text }] : [])]
    if (path.endsWith('/seen')) hub.points = Math.max(points, hub.points)
    return new Response(request.method === 'GET' ? JSON.stringify(hub) : null, {
      status: request.method === 'GET' ? 200 : 204,
    })
  })
})
afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

function write(place: string) {
  const text = ref('')
  const field = mount(defineComponent({ setup: () => (useDraft(place, text), () => null) }))
  return { text, field }
}

describe('a text that was begun', () => {
  it('is there on the next device, and gone everywhere once it was sent', async () => {
    await useOwn().load()
    const { text } = write('g-1')
    text.value = '写到一半'
    await settle()
    expect(hub.drafts).toEqual([{ place: 'g-1', text: '写到一半' }])

    setActivePinia(createPinia())
    const there = write('g-1')
    await useOwn().load()
    await nextTick()
    expect(there.text.value).toBe('写到一半')
    there.text.value = ''
    await settle()
    expect(hub.drafts).toEqual([])
  })

  it('is not overwritten by another device while somebody types on', async () => {
    const own = useOwn()
    await own.load()
    const { text } = write('g-1')
    text.value = '我在这里写'
    hub.drafts = [{ place: 'g-1', text: '那边的旧话' }]
    await own.load()
    await nextTick()
    expect(text.value).toBe('我在这里写')
    await settle()
    expect(hub.drafts).toEqual([{ place: 'g-1', text: '我在这里写' }])
  })
})

describe('points', () => {
  const push = (seq: number) => ({ seq, points: 1, today: 1, source: { gathering: 'g-1' } }) as never
  it('that one device has shown are not new on the next', async () => {
    usePoints().pushed(push(7))
    await vi.advanceTimersByTimeAsync(30_000)
    expect(hub.points).toBe(7)

    localStorage.clear()
    setActivePinia(createPinia())
    await useOwn().load()
    const points = usePoints()
    points.replayed([push(6), push(7)])
    expect(points.today).toBeUndefined()
    points.replayed([push(8)])
    expect(points.today).toBe(1)
  })
})

describe('what thousands would ask at once', () => {
  const asked: string[] = []
  beforeEach(() => {
    asked.length = 0
    vi.stubGlobal('fetch', async (path: string) => (asked.push(path), new Response('{"entries":[]}')))
  })

  it('reads points once a row may have earned some, and never for a chat', async () => {
    const by = (member: string) => ({ kind: 'message', by: member }) as RoomItem
    const rows = ref([by('m-2')])
    for (const room of ['g-1', 'chat-b-1']) useEarned(room, rows, 'm-1')
    await settle()
    expect(asked).toEqual([])
    for (const member of ['m-1', 'm-1']) {
      rows.value = [...rows.value, by(member)]
      await settle()
    }
    expect(asked).toEqual(['/api/points'])
  })

  it('reads what devices share again for a draft, but not for a chat that was read', async () => {
    const connection = useLive().connection as unknown as { dispatch(event: string, body: unknown): void }
    for (const id of ['read', 'drafts']) connection.dispatch('notice', { kind: 'own', id })
    await settle()
    expect(asked).toEqual(['/api/me/own'])
  })
})
