<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import Field from '@/shared/forms/Field.vue'
import { useI18n } from '@/shared/i18n'
import { parseAmount, yuan } from './money'

/** Typed in yuan, held in fen. */
const props = defineProps<{ label: string; optional?: boolean; places?: number; within?: [number, number] }>()
const fen = defineModel<number>()
const text = ref(fen.value === undefined ? '' : yuan(fen.value))
watch(text, (it) => (fen.value = parseAmount(it, props.places)))
const { t } = useI18n()
const fault = computed(() => {
  const amount = parseAmount(text.value, props.places)
  if (amount === undefined) return text.value && t('dues.notAmount')
  const [least, most] = props.within ?? [amount, amount]
  return (amount < least || amount > most) && t('dues.notWithin', { least: yuan(least), most: yuan(most) })
})
</script>

<template>
  <Field v-model="text" :label="label" :fault="fault" inputmode="decimal" :optional="optional" />
</template>
