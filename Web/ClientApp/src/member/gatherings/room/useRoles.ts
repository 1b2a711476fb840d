import { computed } from 'vue'
import { useSession } from '@/shared/stores/session'
import type { RoomView } from './useRoom'

/** What this member is on the room's stage. The hub decides by the same rules. */
export function useRoles({ proceedings, seat, brief, speaking, meMuted, officer, holdsVotes, me }: RoomView) {
  const name = useSession().me?.name
  const isChair = computed(() => {
    const { chair } = proceedings.value
    return officer.value && (chair ? chair.member === me : brief.value?.summoner === name)
  })
  const isLecturer = computed(() => proceedings.value.lecturer?.member === me)
  /** A meeting that votes has one chair. Any officer leads the other kinds. */
  const leads = computed(() => isChair.value || (officer.value && !holdsVotes.value))
  const mayPost = computed(() => seat.value?.maySpeak !== false && !meMuted.value)
  const isOnStage = computed(() => !meMuted.value && (leads.value || isLecturer.value || speaking.value))
  return { isChair, isLecturer, mayPost, isOnStage }
}
