<script setup lang="ts">
import { toField } from '@/shared/format/time'
import { serverNow } from '@/shared/live/clock'

/** This year or one of the four before it. */
const year = defineModel<number>({ required: true })
const latest = Math.max(year.value, Number(toField(serverNow()).slice(0, 4)))
</script>

<template>
  <select v-model="year" class="input" :aria-label="$t('meetings.year')" data-testid="attendance-year">
    <option v-for="back in 5" :key="back" :value="latest + 1 - back">{{ latest + 1 - back }}</option>
  </select>
</template>

<style scoped>
select {
  width: auto;
}
</style>
