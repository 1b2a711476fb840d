<script setup lang="ts">
import RefusalNote from '@/shared/components/RefusalNote.vue'
import type { Voice } from './useVoice'

/** Why this person cannot be heard, or cannot hear. */
const props = defineProps<{ voice: Voice }>()
const { fault, refusal } = props.voice.microphone
const { hasFailed } = props.voice.listening
</script>

<template>
  <div v-if="fault || hasFailed || refusal">
    <p v-if="fault" class="small" role="alert" data-testid="microphone-fault">
      {{ $t(`voice.faults.${fault}`) }}
    </p>
    <p v-if="hasFailed" class="small" role="alert">{{ $t('voice.cannotPlay') }}</p>
    <RefusalNote :refusal="refusal" />
  </div>
</template>
