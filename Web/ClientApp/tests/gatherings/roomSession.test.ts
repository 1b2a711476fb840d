import { afterEach, describe, expect, it, vi } from 'vitest'
import type { Joined, Message } from '@/shared/api/wire'
import type { LiveConnection } from '@/shared/live/connection'
import { RoomSession } from '@/shared/live/roomSession'
import { ServerRoom, brief } from '../server'
import { eventually } from '../eventually'

/** A room that is over: it sends no frames, and its log is read page by page. */
function closedRoom(log: Message[]): RoomSession {
  vi.stubGlobal('fetch', async (path: string) => {
    const url = new URL(path, 'https://hub.test')
    const after = Number(url.searchParams.get('after'))
    const entries = log.slice(after, after + Number(url.searchParams.get('count') ?? log.length))
    const page = { entries, head: log.length, questions: [], polls: [], decisions: [] }
    const body = /\/(log|outline)$/.test(url.pathname) ? page : brief({ state: 'signed' })
    return new Response(JSON.stringify(body))
  })
  const connection = {
    on: () => () => undefined,
    onUp: () => () => undefined,
    invoke: async () => ({ ok: false }),
  } as unknown as LiveConnection
  const ignore = () => undefined
  return new RoomSession('g', 'm-1', connection, ignore, ignore, ignore)
}

describe('RoomSession', () => {
  afterEach(() => vi.unstubAllGlobals())

  it('tells each time that the room is live again, however quickly it came back', async () => {
    const server = new ServerRoom()
    const ups: (() => void)[] = []
    const connection = {
      on: () => () => undefined,
      stay: () => undefined,
      onUp: (up: () => void) => (ups.push(up), () => undefined),
      invoke: async (): Promise<Joined> => ({
        ok: true,
        recovered: false,
        epoch: server.epoch,
        head: server.head,
        you: { officer: false, maySpeak: true, expected: true },
        snapshot: server.snapshot('m-1'),
      }),
    } as unknown as LiveConnection
    let lives = 0
    const ignore = () => undefined
    const session = new RoomSession('g', 'm-1', connection, ignore, ignore, () => lives++)
    session.start()
    for (const times of [1, 2]) {
      ups[0]!()
      await eventually(() => expect(lives).toBe(times))
      expect(session.phase).toBe('live')
    }
  })

  it('asks again for a seat while the hub is busy, and shows no refusal', async () => {
    vi.useFakeTimers()
    const server = new ServerRoom()
    const you = { officer: false, maySpeak: true, expected: true }
    const seated = { ok: true, you, epoch: server.epoch, head: server.head, snapshot: server.snapshot('m-1') }
    const busy = { ok: false, refusal: { rule: 'hub.busy', zh: '', en: '' } }
    const invoke = vi.fn().mockResolvedValueOnce(busy).mockResolvedValueOnce(busy).mockResolvedValue(seated)
    const ignore = () => undefined
    const session = new RoomSession(
      'g',
      'm-1',
      { invoke } as unknown as LiveConnection,
      ignore,
      ignore,
      ignore,
    )
    await session.join()
    expect([session.phase, session.refusal]).toEqual(['joining', undefined])
    await vi.advanceTimersByTimeAsync(4_000)
    vi.useRealTimers()
    expect([session.phase, invoke.mock.calls.length]).toEqual(['live', 3])
  })

  it('takes a seat again when a room that was over is reopened', async () => {
    const server = new ServerRoom()
    const invoke = vi.fn<() => Promise<Joined>>(async () => ({
      ok: true,
      recovered: false,
      epoch: server.epoch,
      head: server.head,
      you: { officer: false, maySpeak: true, expected: true },
      snapshot: server.snapshot('m-1'),
    }))
    const ignore = () => undefined
    const session = new RoomSession(
      'g',
      'm-1',
      { invoke } as unknown as LiveConnection,
      ignore,
      ignore,
      ignore,
    )
    session.phase = 'closed'

    session.opened()
    await eventually(() => expect(session.phase).toBe('live'))
    session.opened()

    expect(invoke).toHaveBeenCalledTimes(1)
  })

  it('reads what was done to a room that is over, as it sends no frames', async () => {
    const log: Message[] = [
      { s: 1, k: 'opened', at: 0 },
      { s: 2, k: 'message', at: 1, by: 'm-1', name: '甲', id: 'c', text: '说过的话' },
      { s: 3, k: 'closed', at: 2 },
    ]
    const session = closedRoom(log)
    await session.join()
    expect(session.phase).toBe('closed')
    log.push({ s: 4, k: 'hidden', at: 3, by: 'm-9', to: 2, text: '离题' })
    await session.refresh()
    expect(session.log.find(2)).toMatchObject({ hidden: true, text: '', hiddenReason: '离题' })
  })

  it('leads to an entry far back and leaves a gap between it and the end', async () => {
    const log: Message[] = Array.from({ length: 900 }, (_, index) => ({
      s: index + 1,
      k: 'message',
      at: index,
      by: 'm-1',
      name: '甲',
      id: `c-${index}`,
      text: `${index + 1}`,
    }))
    const session = closedRoom(log)
    await session.join()
    await session.around(850)
    expect(session.log.first).toBe(701)
    await session.around(300)
    expect(session.log.find(300)?.text).toBe('300')
    const gap = session.log.items.find((it) => it.kind === 'gap')
    expect(gap).toMatchObject({ seq: 401, last: 700 })
    await session.around(500)
    expect(session.log.items.map((it) => it.seq)).toEqual(log.slice(200).map((it) => it.s))
    await session.older()
    expect(session.log.first).toBe(1)
    expect(session.log.hasOlder).toBe(false)
  })
})
