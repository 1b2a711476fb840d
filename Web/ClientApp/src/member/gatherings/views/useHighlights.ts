import { onUnmounted, shallowRef, watch } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { get } from '@/shared/api/http'
import { RefusedError, UNEXPECTED } from '@/shared/api/refusal'
import type { Highlights, Refusal } from '@/shared/api/wire'
import { useLive } from '@/shared/stores/live'
import { likesOf, mostLiked, mostWanted, PLACES, STAY_MS } from './board'
import { heldMessages } from './held'

/** A crowd that lacks the same pin spreads its asking: a millisecond for each person, up to this. */
const PIN_SPREAD_MS = 5_000
const CHECK_MS = 5_000
const RETRY_MS = 5_000

/**
 * Reads what 重点 needs and the stream has not brought: once on coming in, and again only when the frames show that a pin
 * or a leading message is missing. Everything else follows from the frames.
 */
export function useHighlights(room: RoomView) {
  const { connection } = useLive()
  const { log } = room.session
  const read = shallowRef<Omit<Highlights, 'messages' | 'questions'>>()
  /** The first reading is over, however it went. */
  const isSettled = shallowRef(false)
  let timer: ReturnType<typeof setTimeout> | undefined
  let dueAt = Infinity
  let isGone = false

  async function ask(): Promise<Highlights> {
    if (!room.isOpen.value)
      return (await get('/api/gatherings/{id}/highlights', { id: room.id })) as Highlights
    const answer = await connection.invoke<{ highlights?: Highlights; refusal?: Refusal }>(
      'Highlights',
      room.id,
    )
    if (!answer.highlights) throw new RefusedError(answer.refusal ?? UNEXPECTED, 0)
    return answer.highlights
  }

  async function load(): Promise<void> {
    dueAt = Infinity
    try {
      const { messages, questions, ...rest } = await ask()
      log.likesOfUnknown.clear()
      room.session.keep({ entries: messages, head: rest.head }, questions)
      read.value = rest
      loadMissingPins(RETRY_MS)
    } catch {
      // The view shows what the stream has brought meanwhile.
      loadIn((1 + Math.random()) * RETRY_MS)
    }
    isSettled.value = true
  }

  function loadIn(ms: number): void {
    if (isGone || Date.now() + ms >= dueAt) return
    clearTimeout(timer)
    dueAt = Date.now() + ms
    timer = setTimeout(load, ms)
  }

  function loadMissingPins(afterMs = 0): void {
    if (log.proceedings.pins?.some((seq) => !log.find(seq)))
      loadIn(afterMs + Math.random() * Math.min(log.counts?.inside ?? 0, PIN_SPREAD_MS))
  }

  function lacksLeader(): boolean {
    const questions = mostWanted(log.questions)
    const lastLiked = mostLiked(heldMessages(log))[PLACES.liked - 1]
    const bar = Math.min(
      lastLiked ? likesOf(lastLiked) : 0,
      log.hasMoreQuestions ? (questions[PLACES.question - 1]?.votes ?? 0) : Infinity,
    )
    const asked = new Set(log.questions.map((it) => it.s))
    return [...log.likesOfUnknown].some(([seq, likes]) => likes > bar && !asked.has(seq) && !log.find(seq))
  }

  watch(
    () => (void room.version.value, log.generation),
    () => loadIn(0),
    { immediate: true },
  )
  watch(
    () => room.proceedings.value.pins?.join(),
    () => loadMissingPins(),
  )
  const checks = setInterval(() => {
    if (room.view.value === 'top' && !document.hidden && lacksLeader())
      loadIn((0.5 + Math.random()) * STAY_MS)
  }, CHECK_MS)
  onUnmounted(() => {
    isGone = true
    clearTimeout(timer)
    clearInterval(checks)
  })

  /** How many messages there are, those that this phone was spared included. 0 until the hub has told. */
  function said(): number {
    if (!read.value) return 0
    const { head } = read.value
    let count = read.value.said
    for (const it of log.items) {
      if (it.kind === 'gap') count += Math.max(0, it.last - Math.max(head, it.seq - 1))
      else if (it.kind === 'message' && it.seq > head && !it.takenBack) count++
    }
    return count
  }
  return { read, isSettled, said }
}
