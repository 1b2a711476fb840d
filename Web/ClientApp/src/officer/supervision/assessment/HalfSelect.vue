<script setup lang="ts">
import { today } from './pages'
import { useWords } from './useWords'

/** The running half-year and the seven before it. In a very large tree, FigureShares keeps these counted. */
const period = defineModel<string>({ required: true })
const { half } = useWords()
const running = Number(today().slice(0, 4)) * 2 + (today().slice(5, 7) > '06' ? 1 : 0)
const periods = Array.from(
  { length: 8 },
  (_, back) => `${(running - back) >> 1}-H${((running - back) % 2) + 1}`,
)
</script>

<template>
  <select v-model="period" class="input" :aria-label="$t('assessment.period')" data-testid="half">
    <option v-for="it in periods" :key="it" :value="it">{{ half(it) }}</option>
  </select>
</template>
