import { describe, expect, it } from 'vitest'
import { isLargeOrBusy } from '@/member/gatherings/room/useViews'
import { Board, choose, STAY_MS, type Talk } from '@/member/gatherings/views/board'
import type { Message } from '@/shared/api/wire'
import { toMessage } from '@/shared/live/roomItem'
import { RoomLog } from '@/shared/live/roomLog'
import { ServerRoom, random } from '../server'

const said = (s: number, more: Partial<Message> = {}): Message => ({
  s,
  k: 'message',
  at: s * 250,
  by: `m-${s}`,
  name: '甲',
  text: `${s}`,
  ...more,
})
const liked = (count: number) => ({ reactions: [{ emoji: '👍', count }] })
const stream = (length: number) => Array.from({ length }, (_, nth) => toMessage(said(nth + 1)))
const talk = (more: Partial<Talk>): Talk => ({
  messages: [],
  questions: [],
  pins: [],
  me: 'me',
  salt: 1,
  ...more,
})

describe('which rooms have views', () => {
  const counts = {
    expected: 30,
    present: 30,
    excused: 0,
    absent: 0,
    inside: 30,
    eligible: 0,
    eligibleInside: 0,
  }

  it('leaves a small room one stream, also while two people talk fast', () => {
    expect(isLargeOrBusy({ counts, items: stream(20) })).toBe(false)
    expect(isLargeOrBusy({ counts, items: stream(60).map((it) => ({ ...it, by: `m-${it.seq % 2}` })) })).toBe(
      false,
    )
    expect(isLargeOrBusy({ counts, items: stream(60).map((it) => ({ ...it, at: it.seq * 10_000 })) })).toBe(
      false,
    )
  })

  it('takes a busy room, and a large one once its people have come', () => {
    expect(isLargeOrBusy({ counts, items: stream(60) })).toBe(true)
    expect(isLargeOrBusy({ counts: { ...counts, expected: 2_000 }, items: [] })).toBe(false)
    expect(isLargeOrBusy({ counts: { ...counts, expected: 2_000, present: 100 }, items: [] })).toBe(true)
  })
})

describe('重点', () => {
  it('puts pins, the chair, likes and questions in order, each once, and nothing hidden', () => {
    const messages = [
      said(1, { lead: true }),
      said(2, { lead: true }),
      said(3, liked(2)),
      said(4, liked(9)),
      said(5, { ...liked(50), hidden: true }),
      said(6),
    ]
    const questions = [{ ...said(7), hidden: false, votes: 3, answered: false }]
    const chosen = choose(talk({ messages: messages.map(toMessage), questions, pins: [1] }))
    expect(chosen.map((it) => `${it.why} ${it.seq}`)).toEqual([
      'pin 1',
      'chair 2',
      'liked 4',
      'question 7',
      'liked 3',
      'fresh 6',
    ])
  })

  it('shows every fresh message on some phones, and none on most', () => {
    const next = random(7)
    const readers = new Map<number, number>()
    for (let phone = 0; phone < 300; phone++)
      for (const { seq } of choose(talk({ messages: stream(40), salt: Math.floor(next() * 2 ** 31) })))
        readers.set(seq, (readers.get(seq) ?? 0) + 1)
    expect(readers.size).toBe(40)
    expect(Math.max(...readers.values())).toBeLessThan(60)
  })

  it.each([1, 2, 3])('keeps every entry for 30 s at four messages a second (seed %i)', (seed) => {
    const next = random(seed)
    const board = new Board()
    const messages = stream(1)
    const shownAt = new Map<number, number>()
    for (let now = 0; now < 300_000; now += 1_000) {
      for (let nth = 0; nth < 4; nth++)
        messages.push(toMessage(said(messages.length + 1, { lead: next() < 0.02 })))
      Object.assign(messages[Math.floor(next() * messages.length)]!, liked(Math.ceil(next() * 200)))
      board.update(choose(talk({ messages })), now, () => true)
      const shown = board.slots.map((it) => it.seq)
      expect(new Set(shown).size).toBe(shown.length)
      expect(shown.length).toBeLessThan(25)
      for (const [seq, since] of shownAt)
        if (!shown.includes(seq) && shownAt.delete(seq)) expect(now - since).toBeGreaterThanOrEqual(STAY_MS)
      for (const seq of shown) if (!shownAt.has(seq)) shownAt.set(seq, now)
    }
  })

  it('takes a pin to the top and a hidden message away at once', () => {
    const board = new Board()
    const messages = stream(3)
    board.update(choose(talk({ messages })), 0, () => true)
    messages[0]!.hidden = true
    board.update(choose(talk({ messages, pins: [3] })), 1_000, (seq) => seq !== 1)
    expect(board.slots.map((it) => `${it.why} ${it.seq}`)).toEqual(['pin 3', 'fresh 2'])
  })
})

describe('messages that are read beside the frames', () => {
  function following(): RoomLog {
    const server = new ServerRoom()
    const log = new RoomLog('me')
    log.reset('e', { ...server.snapshot('me'), messages: [], head: 100 })
    return log
  }
  const tell = (log: RoomLog, ...m: Message[]) => log.frame({ g: 'g', e: 'e', h: m.at(-1)!.s, m, t: 0 })

  it('catch up with what happened while they were on their way', () => {
    const log = following()
    tell(
      log,
      said(101, { to: 5 }),
      { s: 102, k: 'reactions', at: 0, r: [[5, '👍', 8]] },
      { s: 103, k: 'hidden', at: 0, to: 6 },
    )
    log.keep(
      [said(5, { replies: 2, ...liked(7) }), said(6), said(7, { to: 6, q: { name: '甲', text: '6' } })],
      100,
    )
    log.keep([said(8)], 100)
    expect(log.find(5)).toMatchObject({ replies: 3, ...liked(8) })
    expect(log.find(6)).toMatchObject({ hidden: true, text: '' })
    expect(log.find(7)?.quote).toBeUndefined()
  })

  it('count a reply once where the page was ahead of the frames', () => {
    const log = following()
    log.keep([said(5, { replies: 1 })], 101)
    tell(log, said(101, { to: 5 }), said(102, { to: 5 }))
    expect(log.find(5)?.replies).toBe(2)
  })

  it('count the replies that a large room leaves out, and know what calls me', () => {
    const log = following()
    log.keep([said(5)], 100)
    log.frame({
      g: 'g',
      e: 'e',
      h: 103,
      m: [said(102, { to: 5, me: true })],
      x: [
        [101, 101],
        [103, 103],
      ],
      xr: [
        [101, 5],
        [103, 5],
      ],
      t: 0,
    })
    expect(log.find(5)?.replies).toBe(3)
    expect([...log.called]).toEqual([102])
  })
})
