<script setup lang="ts">
import type { Microphone } from '@/shared/api/schema'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import Waves from './Waves.vue'

/** The others' open microphones. Those that make sound stand out. */
defineProps<{ microphones: Microphone[]; mayClose?: boolean }>()
const emit = defineEmits<{ close: [number: number] }>()
</script>

<template>
  <ul class="small" aria-live="polite">
    <li
      v-for="it in microphones"
      :key="it.number"
      :class="{ quiet: !it.sounding }"
      data-testid="voice-speaker"
      :data-sounding="!!it.sounding"
    >
      <Waves
        :level="it.sounding ? 1 : 0"
        role="img"
        :aria-label="$t(it.sounding ? 'voice.isSounding' : 'voice.isOpen')"
      />
      <b><PersonName :of="it" /></b>
      <button
        v-if="mayClose"
        type="button"
        class="link"
        :aria-label="$t('voice.closeOf', { name: nameOf(it) })"
        data-testid="voice-close-other"
        @click="emit('close', it.number)"
      >
        {{ $t('voice.closeShort') }}
      </button>
    </li>
  </ul>
</template>

<style scoped>
ul {
  display: flex;
  flex-wrap: wrap;
  gap: 0 16px;
}
li {
  display: flex;
  align-items: center;
  gap: 6px;
}
li:not(.quiet) {
  color: var(--pine);
}
button {
  flex: none;
}
</style>
