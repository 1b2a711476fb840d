<script setup lang="ts">
import { ref, watch } from 'vue'
import { vFault } from '@/shared/components/faults'
import { parseAmount, yuan } from './money'

/** Typed in yuan, held in fen. */
const props = defineProps<{ label: string; optional?: boolean; places?: number }>()
const fen = defineModel<number>()
const text = ref(fen.value === undefined ? '' : yuan(fen.value))
watch(text, (it) => (fen.value = parseAmount(it, props.places)))
</script>

<template>
  <label class="field">
    <span>{{ label }}</span>
    <input
      v-model="text"
      v-fault="text && parseAmount(text, places) === undefined && $t('dues.notAmount')"
      class="input"
      inputmode="decimal"
      autocomplete="off"
      :required="!optional"
    />
  </label>
</template>
