<script setup lang="ts">
import { ref } from 'vue'
import { copyText } from '@/shared/components/copy'
import CopyField from '@/shared/components/CopyField.vue'

const props = defineProps<{ text: string }>()
const outcome = ref<'copied' | 'byHand'>()
const copy = () =>
  copyText(props.text).then(
    () => (outcome.value = 'copied'),
    () => (outcome.value = 'byHand'),
  )
</script>

<template>
  <CopyField v-if="outcome === 'byHand'" :label="$t('room.copyByHand')" :text="text" />
  <button v-else type="button" class="button slim" aria-live="polite" @click="copy">
    {{ $t(outcome ? 'room.copied' : 'room.copy') }}
  </button>
</template>
