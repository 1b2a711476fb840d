import { computed, onUnmounted, watch } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { get } from '@/shared/api/http'
import type { VoteRecord } from '@/shared/api/schema'
import { useEvent } from '@/shared/live/useEvent'
import { useReader } from '@/shared/reading/useReader'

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
  const {
    data: view,
    failure: refusal,
    load,
  } = useReader(() => get('/api/gatherings/{id}/votes', { id }), { isLive: true })
  const all = computed(() => newest([...(view.value?.votes ?? []), ...(room?.votes.value ?? [])]))
  const open = computed(() => all.value.find((it) => it.state === 'open'))
  let timer: ReturnType<typeof setTimeout> | undefined

  // A full hall must not ask in the same instant: a millisecond for each person inside.
  function loadSoon() {
    clearTimeout(timer)
    timer = setTimeout(load, Math.random() * Math.min(room?.counts.value?.inside ?? 0, LONGEST_SPREAD_MS))
  }

  if (room) watch([room.votes, room.isOpen, () => room.proceedings.value?.chair?.member], loadSoon)
  useEvent('notice', (notice) => notice.kind === 'me' && void load())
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
