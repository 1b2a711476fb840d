<script setup lang="ts">
import { computed } from 'vue'
import type { ParticipationSummary } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** Whether people were reached in a month, and whether every branch met. It always counts all kinds of meeting. */
const props = defineProps<{ summary: ParticipationSummary; countsBranches: boolean }>()
const { t, count, yearMonth } = useFormat()
const reach = computed(() => {
  const { month, meetings, peopleExpected, peoplePresent } = props.summary
  return t(`participation.${peopleExpected ? 'reached' : meetings ? 'metOnly' : 'notMet'}`, {
    month: yearMonth(month),
    expected: count(peopleExpected),
    present: count(peoplePresent),
    n: count(meetings),
  })
})
</script>

<template>
  <p data-testid="participation-line">
    {{ reach }}
    <template v-if="countsBranches && summary.branches && summary.meetings">{{
      t('participation.branchesMet', { n: count(summary.branches), met: count(summary.branchesMet) })
    }}</template>
    <span v-if="summary.unnamed" class="quiet">{{
      ` ${t('participation.unnamed', { n: count(summary.unnamed) })}`
    }}</span>
  </p>
</template>
