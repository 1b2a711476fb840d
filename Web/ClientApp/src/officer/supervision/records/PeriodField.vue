<script setup lang="ts">
import { useFormat } from '@/shared/format/useFormat'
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
  <label class="field">
    <span>{{ t('records.period') }}</span>
    <select v-model="model" class="input" data-testid="period">
      <option v-for="it in new Set([...periods, model])" :key="it" :value="it">{{ nameOf(it) }}</option>
    </select>
  </label>
</template>
