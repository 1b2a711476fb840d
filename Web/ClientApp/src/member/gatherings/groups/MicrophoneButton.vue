<script setup lang="ts">
import { computed } from 'vue'
import type { OwnMicrophone } from '@/member/gatherings/voice/useMicrophone'
import Icon from '@/shared/components/Icon.vue'

/** Opens and closes one's microphone, where the thumb is. */
const props = defineProps<{ microphone: OwnMicrophone }>()
const { state, open, close } = props.microphone
const isClosed = computed(() => state.value === 'closed')
</script>

<template>
  <button
    type="button"
    class="button"
    :class="{ primary: !isClosed }"
    :data-testid="isClosed ? 'microphone-open' : 'microphone-close'"
    :data-state="state"
    @click="isClosed ? open() : close()"
  >
    <Icon name="mic" />{{ $t(`groups.microphone.${state}`) }}
    <span class="sr-only">{{ $t(isClosed ? 'voice.open' : 'voice.close') }}</span>
  </button>
</template>

<style scoped>
.button {
  position: relative;
  flex: none;
  flex-direction: column;
  gap: 0;
  min-width: 4.75rem;
  padding: 2px 6px;
  font-size: 0.8125rem;
}
</style>
