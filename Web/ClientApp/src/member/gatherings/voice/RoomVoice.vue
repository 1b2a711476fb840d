<script setup lang="ts">
import { computed } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { useSession } from '@/shared/stores/session'
import { useLiveLine } from './useLiveLine'
import VoiceBar from './VoiceBar.vue'

/** Voice for a member, in the room or at the console. */
const props = defineProps<{ room: RoomView }>()
/** Above so many people inside, the hub lets nobody speak out of turn. */
const MAX_FREE_ROOM = 50
const { proceedings, seat, brief, counts, speaking, meMuted, place, officer, holdsVotes, me } = props.room
const name = useSession().me?.name
const line = useLiveLine(props.room.session)
const mode = computed(() =>
  proceedings.value.voice === 'free' && (counts.value?.inside ?? 0) <= MAX_FREE_ROOM ? 'free' : 'turns',
)
/** A meeting that votes has one chair. Any officer leads the other kinds. */
const chairs = computed(() => {
  const { chair } = proceedings.value
  return (
    officer.value && (!holdsVotes.value || (chair ? chair.member === me : brief.value?.summoner === name))
  )
})
const maySpeak = computed(
  () =>
    seat.value?.maySpeak !== false &&
    !meMuted.value &&
    (mode.value === 'free' || chairs.value || speaking.value || proceedings.value.lecturer?.member === me),
)
</script>

<template>
  <VoiceBar
    :line="line"
    :mode="mode"
    :may-speak="maySpeak"
    :is-my-turn="speaking && maySpeak"
    :expects-to-speak="place > 0"
    :keeps-order="officer"
    :on-site="!!seat?.onSite"
  />
</template>
