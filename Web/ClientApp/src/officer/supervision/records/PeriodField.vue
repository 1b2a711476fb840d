<script setup lang="ts">
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { periodOf } from './periods'
import { usePeriodName } from './usePeriodName'

/** Chooses the running period of any length, or an earlier one. */
const model = defineModel<string>({ required: true })
const { t } = useFormat()
const nameOf = usePeriodName()
// In a very large tree, FigureShares keeps these counted.
const OFFERED = [
  ['month', 13],
  ['quarter', 5],
  ['half', 3],
  ['year', 3],
] as const
const periods = OFFERED.flatMap(([cycle, length]) =>
  Array.from({ length }, (_, back) => periodOf(cycle, -back)),
)
</script>

<template>
  <Field v-model="model" :label="t('records.period')" optional testid="period">
    <option v-for="it in new Set([...periods, model])" :key="it" :value="it">{{ nameOf(it) }}</option>
  </Field>
</template>
