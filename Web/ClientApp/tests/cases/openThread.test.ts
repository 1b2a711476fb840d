import { flushPromises } from '@vue/test-utils'
import { describe, expect, it } from 'vitest'
import { useThread } from '@/member/cases/ask/useThread'
import type { Consultation, ConsultationEntry } from '@/shared/api/wire'
import { useLive } from '@/shared/stores/live'
import { inPage, liveHub } from '../liveHub'

const PAGE = '/api/consultations/q-1'
const after = (seq: number) => `${PAGE}/log?after=${seq}`
const entries = (...seqs: number[]) =>
  seqs.map((s): ConsultationEntry => ({ s, k: 'message', at: s, by: 'm-1', name: '王芳', text: `t${s}` }))
/** The thread as it stands with the last of these entries, as a page or as a push. */
function upTo(...seqs: number[]) {
  const head = seqs.at(-1)!
  const consultation = { id: 'q-1', as: 'member', head, read: head } as Consultation
  return { consultation, entries: entries(...seqs), officers: [], limitSeconds: 60 }
}

async function open() {
  const hub = liveHub()
  const thread = await inPage(() => useThread('q-1'))
  await hub.answer(PAGE, upTo(1, 2))
  return { hub, thread, shown: () => thread.entries.value.map((it) => it.s) }
}

describe('an open thread', () => {
  it('reads what was said between its opening and the first connection', async () => {
    const { hub, shown } = await open()
    await hub.connect()
    await hub.answer(PAGE, upTo(1, 2, 3))
    expect(shown()).toEqual([1, 2, 3])
  })

  it('keeps what is pushed while it is read again', async () => {
    const { hub, thread, shown } = await open()
    void thread.load()
    await hub.push('consultation', upTo(3))
    await hub.push('consultation', upTo(4))
    await hub.answer(PAGE, upTo(1, 2, 3))
    expect(shown()).toEqual([1, 2, 3, 4])
  })

  it('reads on where a push has overtaken the entries that were missing', async () => {
    const { hub, shown } = await open()
    await hub.push('consultation', upTo(4))
    await hub.push('consultation', upTo(5))
    await hub.answer(after(2), { entries: entries(3, 4), head: 4 })
    await hub.answer(after(4), { entries: entries(5), head: 5 })
    expect(shown()).toEqual([1, 2, 3, 4, 5])
    expect(hub.isAsked(after(5))).toBe(false)
  })

  it('reads a message of its own that was acknowledged and never pushed', async () => {
    const { hub, thread, shown } = await open()
    useLive().outgoing = [{ gathering: 'q-1', clientId: 'c', text: 't3', at: 3, state: 'sent', seq: 3 }]
    await flushPromises()
    await hub.answer(after(2), { entries: entries(3), head: 3 })
    expect(shown()).toEqual([1, 2, 3])
    expect(thread.outgoing.value).toEqual([])
  })
})
