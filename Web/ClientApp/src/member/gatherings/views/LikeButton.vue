<script setup lang="ts">
import type { MessageActions } from '@/member/gatherings/room/messageActions'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { useFormat } from '@/shared/format/useFormat'
import { UP_VOTE } from '@/shared/live/questions'

defineProps<{ room: RoomView; on: MessageActions; seq: number; likes: number; label: string }>()
const { count } = useFormat()
</script>

<template>
  <button
    type="button"
    class="like small quiet figure"
    :disabled="!room.isOpen.value"
    :aria-pressed="room.reacted.has(seq + UP_VOTE)"
    :aria-label="`${label} ${likes}`"
    data-testid="card-like"
    @click="on.react(seq, UP_VOTE)"
  >
    {{ UP_VOTE }} {{ likes ? count(likes) : '' }}
  </button>
</template>

<style scoped>
.like {
  min-width: 2.75rem;
  min-height: 2.25rem;
  margin-left: -6px;
  padding: 0 6px;
  border-radius: 18px;
  text-align: start;
  white-space: nowrap;
}
[aria-pressed='true'] {
  background: var(--sunken);
  color: var(--ink);
}
</style>
