<script setup lang="ts">
import { computed } from 'vue'
import { useNow } from '@/shared/live/clock'
import type { RoomView } from './useRoom'

/** Slow mode, and how long it is until one's next message. */
const props = defineProps<{ room: RoomView }>()
const now = useNow()
const { slowSeconds, slowUntil } = props.room
const left = computed(() => Math.ceil((slowUntil.value - now.value) / 1000))
</script>

<template>
  <p class="tiny quiet" data-testid="room-slow">
    {{ left > 0 ? $t('room.slowLeft', { n: left }) : $t('room.slow', { n: slowSeconds }) }}
  </p>
</template>

<style scoped>
p {
  padding-bottom: 4px;
  text-align: center;
}
</style>
