import { computed, onMounted, onUnmounted, ref, shallowRef, watch } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { get } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import type { MeetingVotes, VoteRecord } from '@/shared/api/schema'
import type { Refusal } from '@/shared/api/wire'
import { useEvent } from '@/shared/live/useEvent'

export const CHOICES = ['aye', 'no', 'abstain'] as const
export const MARKS = ['ayes', 'noes', 'abstentions'] as const
export const SUMS = ['issued', 'returned', 'valid', 'invalid'] as const
const LONGEST_SPREAD_MS = 5_000

/** The newest version of each vote, in the order in which they were held. */
export function newest(votes: VoteRecord[]): VoteRecord[] {
  const ordered = [...votes].sort((a, b) => a.version - b.version)
  return [...new Map(ordered.map((it) => [it.id, it])).values()]
}

/** A meeting's votes. The room's entries show each change at once; what concerns only the reader is fetched afterwards. */
export function useVotes(id: string, room?: RoomView) {
  const view = shallowRef<MeetingVotes>()
  const refusal = ref<Refusal>()
  const all = computed(() => newest([...(view.value?.votes ?? []), ...(room?.votes.value ?? [])]))
  const open = computed(() => all.value.find((it) => it.state === 'open'))
  let asked = 0
  let timer: ReturnType<typeof setTimeout> | undefined

  async function load() {
    const turn = ++asked
    try {
      const read = await get('/api/gatherings/{id}/votes', { id })
      if (turn === asked) [view.value, refusal.value] = [read, undefined]
    } catch (error) {
      refusal.value = refusalOf(error)
    }
  }

  // A full hall must not ask in the same instant: a millisecond for each person inside.
  function loadSoon() {
    clearTimeout(timer)
    timer = setTimeout(load, Math.random() * Math.min(room?.counts.value?.inside ?? 0, LONGEST_SPREAD_MS))
  }

  if (room) watch([room.votes, room.isOpen, () => room.proceedings.value?.chair?.member], loadSoon)
  useEvent('notice', (notice) => notice.kind === 'me' && void load())
  onMounted(load)
  onUnmounted(() => clearTimeout(timer))

  return {
    id,
    room,
    view,
    refusal,
    open,
    /** Newest first. */
    ended: computed(() => all.value.filter((it) => it.state !== 'open').reverse()),
    counts: computed(() => room?.counts.value?.voting ?? view.value?.counts),
    /** The reader's own part in the open vote, once it is known. */
    mine: computed(() => (view.value?.votes.at(-1)?.id === open.value?.id ? view.value : undefined)),
    load,
  }
}
export type Votes = ReturnType<typeof useVotes>
