<script setup lang="ts">
import { computed, watch } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import type { Refusal } from '@/shared/api/wire'
import { useCommand } from '@/shared/forms/useCommand'

const props = defineProps<{ room: RoomView }>()
const emit = defineEmits<{ refused: [refusal?: Refusal] }>()
const isPaused = computed(() => !!props.room.proceedings.value.paused)
const { busy, refusal, submit } = useCommand((on: boolean) => props.room.run('PauseWriting', on))
watch(refusal, (it) => emit('refused', it))
</script>

<template>
  <button
    type="button"
    class="small"
    :class="isPaused ? 'button slim primary' : 'link'"
    :aria-busy="busy"
    data-testid="console-pause"
    @click="submit(!isPaused)"
  >
    {{ $t(isPaused ? 'views.resume' : 'views.pause') }}
  </button>
</template>
