import { beforeEach, describe, expect, it } from 'vitest'
import { PAGE_FAULT, RefusedError } from '@/shared/api/refusal'
import type { Ack } from '@/shared/api/wire'
import { Outbox } from '@/shared/live/outbox'
import { localOutbox } from '@/shared/live/outboxStore'

const store = () => localOutbox('m-1', localStorage)
const soon = async () => undefined
const none = () => 0
const ok = (seq: number): Ack => ({ ok: true, seq })

describe('Outbox', () => {
  beforeEach(() => localStorage.clear())

  it('sends again under the same client id after a lost answer', async () => {
    const ids: string[] = []
    let online = false
    const outbox = new Outbox(
      store(),
      async (_, { clientId }) => {
        ids.push(clientId)
        if (!online) throw new Error('cut')
        return ok(7)
      },
      () => undefined,
      none,
      soon,
    )
    outbox.add('g', { text: '好' }, 'c-1', 1)
    await outbox.pump('g')
    expect(outbox.entries[0]?.state).toBe('queued')
    online = true
    await outbox.pump('g')
    expect(ids).toEqual(['c-1', 'c-1'])
    expect(outbox.entries[0]).toMatchObject({ state: 'sent', seq: 7 })
  })

  it('begins again where the line came back before the old one was known to be gone', async () => {
    let cut!: (reason: Error) => void
    const answers = [new Promise<Ack>((_, reject) => (cut = reject)), Promise.resolve(ok(7))]
    const outbox = new Outbox(
      store(),
      () => answers.shift()!,
      () => undefined,
      none,
      soon,
    )
    outbox.add('g', { text: '好' }, 'c-1', 1)
    const first = outbox.pump('g')
    await outbox.pump('g')
    cut(new Error('cut'))
    await first
    expect(outbox.entries[0]).toMatchObject({ state: 'sent', seq: 7 })
  })

  it('survives a reload, also while sending', () => {
    const never = () => new Promise<Ack>(() => undefined)
    const before = new Outbox(store(), never, () => undefined, none, soon)
    before.add('g', { text: '一', replyTo: 3 }, 'c-1', 1)
    void before.pump('g')
    const after = new Outbox(store(), never, () => undefined, none, soon)
    expect(after.entries).toEqual([
      expect.objectContaining({ clientId: 'c-1', text: '一', replyTo: 3, state: 'queued' }),
    ])
  })

  it('says that the disk is full while a message waits, and sends it once there is space', async () => {
    const refusal = { rule: 'hub.disk-full', zh: '磁盘已满', en: 'The disk is full' }
    const answers: Ack[] = [{ ok: false, refusal }, ok(7)]
    const waiting: unknown[] = []
    const outbox: Outbox = new Outbox(
      store(),
      async () => answers.shift()!,
      () => undefined,
      none,
      async () => void waiting.push(outbox.entries[0]),
    )
    outbox.add('g', { text: '好' }, 'c-1', 1)
    await outbox.pump('g')
    expect(waiting).toMatchObject([{ state: 'queued', refusal }])
    expect(outbox.entries[0]).toMatchObject({ state: 'sent', seq: 7, refusal: undefined })
  })

  it('keeps the order and waits out what passes by itself', async () => {
    const sent: string[] = []
    let refused = 0
    const outbox = new Outbox(
      store(),
      async (_, { text }) => {
        if (text === '二' && refused++ < 2)
          return { ok: false, refusal: { rule: 'post.too-fast', zh: '太快', en: 'Too fast' } }
        sent.push(text)
        return ok(sent.length)
      },
      () => undefined,
      none,
      soon,
    )
    for (const text of ['一', '二', '三']) outbox.add('g', { text }, text, 1)
    await outbox.pump('g')
    expect(sent).toEqual(['一', '二', '三'])
  })

  it('lets what was written offline wait for slow mode, and sends it in order', async () => {
    const sent: string[] = []
    let left = 0
    const waited: number[] = []
    const outbox = new Outbox(
      store(),
      async (_, { text }) => {
        if (left) return { ok: false, refusal: { rule: 'post.slow-mode', zh: '慢速模式中', en: 'Slow mode' } }
        left = 30_000
        return ok(sent.push(text))
      },
      () => undefined,
      () => left,
      async (ms) => {
        waited.push(ms)
        left = 0
      },
    )
    for (const text of ['一', '二', '三']) outbox.add('g', { text }, text, 1)
    await outbox.pump('g')
    expect(sent).toEqual(['一', '二', '三'])
    expect(waited).toEqual([30_000, 30_000])
  })

  it('keeps what was not sent yet for who leaves the room and comes back', async () => {
    let inside = false
    const refusal = { rule: 'gathering.not-inside', zh: '你不在会场', en: 'You are not in the room' }
    const outbox = new Outbox(
      store(),
      async () => (inside ? ok(1) : { ok: false, refusal }),
      () => undefined,
      none,
      soon,
    )
    outbox.add('g', { text: '一' }, 'c-1', 1)
    await outbox.pump('g')
    expect(outbox.entries[0]?.state).toBe('queued')
    inside = true
    await outbox.pump('g')
    expect(outbox.entries[0]?.state).toBe('sent')
  })

  it('shows why a message failed, goes on with the next, and sends it again on demand', async () => {
    const refusal = { rule: 'post.muted', zh: '你已被禁言', en: 'You are muted' }
    let muted = true
    const outbox = new Outbox(
      store(),
      async (_, { text }) => (muted && text === '一' ? { ok: false, refusal } : ok(1)),
      () => undefined,
      none,
      soon,
    )
    outbox.add('g', { text: '一' }, 'c-1', 1)
    outbox.add('g', { text: '二' }, 'c-2', 2)
    await outbox.pump('g')
    expect(outbox.entries.map((it) => it.state)).toEqual(['failed', 'sent'])
    expect(outbox.entries[0]?.refusal).toEqual(refusal)
    muted = false
    outbox.retry('c-1')
    await outbox.pump('g')
    expect(outbox.entries.map((it) => it.state)).toEqual(['sent', 'sent'])
  })

  it('holds a committed message until the log shows it', async () => {
    const outbox = new Outbox(
      store(),
      async () => ok(5),
      () => undefined,
      none,
      soon,
    )
    outbox.add('g', { text: '一' }, 'c-1', 1)
    await outbox.pump('g')
    outbox.settle('g', 4)
    expect(outbox.of('g')).toHaveLength(1)
    outbox.settle('g', 5)
    expect(outbox.of('g')).toHaveLength(0)
    expect(localStorage.length).toBe(0)
  })

  it('keeps what two tabs have queued, and neither brings back what the other discarded', () => {
    const [one, two] = [1, 2].map(() => new Outbox(store(), async () => ok(1), none, none, soon))
    one!.add('g', { text: '一' }, 'c-1', 1)
    two!.add('g', { text: '二' }, 'c-2', 2)
    one!.discard('c-2')
    two!.add('g', { text: '三' }, 'c-3', 3)
    expect(
      store()
        .load()
        .map((it) => it.text),
    ).toEqual(['一', '三'])
  })

  it.each([
    ['the hub cannot read', new RefusedError(PAGE_FAULT, 400), 1],
    ['breaks the line each time', new Error('cut'), 5],
  ])('goes on past a message that %s', async (_, error, tries) => {
    const outbox = new Outbox(
      store(),
      async (_, { text }) => (text === '坏' ? Promise.reject(error) : ok(1)),
      none,
      none,
      soon,
    )
    outbox.add('g', { text: '坏' }, 'c-1', 1)
    outbox.add('g', { text: '好' }, 'c-2', 2)
    for (let n = 0; n < tries; n++) await outbox.pump('g')
    expect(outbox.entries.map((it) => it.state)).toEqual(['failed', 'sent'])
  })

  it('keeps members of one device apart', () => {
    const outbox = new Outbox(
      store(),
      async () => ok(1),
      () => undefined,
      none,
      soon,
    )
    outbox.add('g', { text: '一' }, 'c-1', 1)
    expect(localOutbox('m-2', localStorage).load()).toEqual([])
  })
})
