<script setup lang="ts">
import { ref } from 'vue'
import type { RoomGap } from '@/shared/live/roomItem'

const props = defineProps<{ item: RoomGap; read: () => Promise<void> }>()
const state = ref<'there' | 'reading' | 'failed'>('there')

async function load() {
  if (state.value === 'reading') return
  state.value = 'reading'
  try {
    await props.read()
    state.value = 'there'
  } catch {
    state.value = 'failed'
  }
}
</script>

<template>
  <button
    type="button"
    class="gap small link"
    :data-seq="item.seq"
    :aria-busy="state === 'reading'"
    data-testid="room-gap"
    @click="load"
  >
    {{
      state === 'failed'
        ? $t('room.gapFailed')
        : $t(state === 'reading' ? 'room.gapReading' : 'room.gap', { n: item.last - item.seq + 1 })
    }}
  </button>
</template>

<style scoped>
.gap {
  display: block;
  margin-inline: auto;
  min-height: 40px;
  padding: 4px 14px;
  text-align: center;
  color: var(--ink-2);
}
</style>
