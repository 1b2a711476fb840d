import type { Question } from '@/shared/api/wire'
import { UP_VOTE } from '@/shared/live/questions'
import type { RoomMessage } from '@/shared/live/roomItem'

export const STAY_MS = 30_000
export const PLACES = { pin: 3, chair: 2, liked: 5, question: 3, fresh: 3 }
/** Fresh ones are drawn from so many of the last messages. */
const FRESH_AMONG = 40

export interface Choice {
  seq: number
  why: keyof typeof PLACES
}
export interface Slot extends Choice {
  since: number
}
export interface Talk {
  /** Oldest first. */
  messages: RoomMessage[]
  questions: Question[]
  pins: number[]
  me: string
  /** Differs from phone to phone, so that every message is read by somebody. */
  salt: number
}

export const likesOf = (message: RoomMessage) =>
  message.reactions.find((it) => it.emoji === UP_VOTE)?.count ?? 0
export const mostLiked = (messages: RoomMessage[]) =>
  messages.filter((it) => !it.hidden && likesOf(it)).sort((a, b) => likesOf(b) - likesOf(a))
export const mostWanted = (questions: Question[]) =>
  questions.filter((it) => !it.hidden && !it.mergedInto).sort((a, b) => b.votes - a.votes)

function lot(seq: number, salt: number): number {
  const mixed = Math.imul(seq ^ salt, 0x9e3779b1)
  return Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b) >>> 0
}

/** What belongs in 重点 now, from top to bottom. */
export function choose({ messages, questions, pins, me, salt }: Talk): Choice[] {
  const visible = messages.filter((it) => !it.hidden)
  const taken = new Set<number>()
  function take(why: Choice['why'], seqs: number[]): Choice[] {
    const chosen = seqs.filter((seq) => !taken.has(seq)).slice(0, PLACES[why])
    for (const seq of chosen) taken.add(seq)
    return chosen.map((seq) => ({ seq, why }))
  }
  const seqsOf = (some: RoomMessage[]) => some.map((it) => it.seq)

  const pinned = take('pin', pins.filter((seq) => visible.some((it) => it.seq === seq)).reverse())
  const chair = take('chair', seqsOf(visible.filter((it) => it.leads)).reverse())
  const liked = take('liked', seqsOf(mostLiked(visible)))
  const asked = take(
    'question',
    mostWanted(questions).map((it) => it.s),
  )
  const latest = seqsOf(visible.filter((it) => it.by !== me && it.text).slice(-FRESH_AMONG))
  const fresh = take(
    'fresh',
    latest.sort((a, b) => lot(a, salt) - lot(b, salt)),
  )
  // In turns, so that a phone's first screen holds both.
  const leading = Array.from({ length: PLACES.liked }, (_, nth) => [liked[nth] ?? [], asked[nth] ?? []]).flat(
    2,
  )
  return [...pinned, ...chair, ...leading, ...fresh]
}

/** The entries of 重点. They are sorted anew once in 30 s. In between, only the chair moves them, and free places fill. */
export class Board {
  slots: Slot[] = []
  private sortedAt = -Infinity

  /** @param stands Whether it is neither hidden, recalled nor merged. */
  update(wanted: Choice[], now: number, stands: (seq: number) => boolean): void {
    const pinned = new Set(wanted.filter((it) => it.why === 'pin').map((it) => it.seq))
    const before = new Map(this.slots.map((it) => [it.seq, it]))
    const placed = (it: Choice): Slot => ({ ...it, since: before.get(it.seq)?.since ?? now })
    let slots = this.slots.filter((it) => stands(it.seq) && (it.why === 'pin') === pinned.has(it.seq))

    if (now - this.sortedAt >= STAY_MS) {
      this.sortedAt = now
      const sorted = wanted.map(placed)
      slots.forEach((slot, place) => {
        if (now - slot.since < STAY_MS && !wanted.some((it) => it.seq === slot.seq))
          sorted.splice(place, 0, slot)
      })
      slots = sorted
    }

    const added = wanted.filter((it) => !slots.some((slot) => slot.seq === it.seq))
    for (const choice of added.filter((it) => it.why !== 'pin' && it.why !== 'chair'))
      if (slots.filter((it) => it.why === choice.why).length < PLACES[choice.why]) slots.push(placed(choice))
    const of = (some: Choice[], why: Choice['why']) => some.filter((it) => it.why === why).map(placed)
    this.slots = [
      ...of(added, 'pin'),
      ...of(slots, 'pin'),
      ...of(added, 'chair'),
      ...slots.filter((it) => it.why !== 'pin'),
    ]
  }
}
