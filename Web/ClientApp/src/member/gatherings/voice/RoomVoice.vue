<script setup lang="ts">
import { computed } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { useRoles } from '@/member/gatherings/room/useRoles'
import { useLiveLine } from './useLiveLine'
import VoiceBar from './VoiceBar.vue'

/** Voice for a member, in the room or at the console. */
const props = defineProps<{ room: RoomView }>()
/** Above so many people inside, the hub lets nobody speak out of turn. */
const MAX_FREE_ROOM = 50
const { proceedings, seat, counts, speaking, place, officer } = props.room
const { mayPost, isOnStage } = useRoles(props.room)
const line = useLiveLine(props.room.session)
const mode = computed(() =>
  proceedings.value.voice === 'free' && (counts.value?.inside ?? 0) <= MAX_FREE_ROOM ? 'free' : 'turns',
)
const maySpeak = computed(() => mayPost.value && (mode.value === 'free' || isOnStage.value))
</script>

<template>
  <VoiceBar
    :line="line"
    :gathering="room.id"
    :recording="proceedings.split ? undefined : proceedings.recording"
    :mode="mode"
    :may-speak="maySpeak"
    :is-my-turn="speaking && maySpeak"
    :expects-to-speak="place > 0"
    :keeps-order="officer"
    :on-site="!!seat?.onSite"
  />
</template>
