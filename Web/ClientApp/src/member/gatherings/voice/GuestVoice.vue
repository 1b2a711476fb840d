<script setup lang="ts">
import { get } from '@/shared/api/http'
import type { GuestRoom } from '@/shared/api/schema'
import { usePolledLine } from './usePolledLine'
import VoiceBar from './VoiceBar.vue'

const props = defineProps<{ id: string; room: GuestRoom }>()
const line = usePolledLine((after) => get('/api/guest/{id}/sound', { id: props.id, after }), props.id)
</script>

<template>
  <VoiceBar
    :line="line"
    :gathering="id"
    :recording="room.groups ? undefined : room.recording"
    :mode="room.voice!"
    :may-speak="!room.whyMuted && (room.voice === 'free' || !!room.onStage)"
    :is-my-turn="room.onStage"
    :expects-to-speak="room.handUp"
  />
</template>
