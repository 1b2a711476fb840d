<script setup lang="ts">
import type { CaseView } from '@/shared/api/schema'
import { useNow } from '@/shared/live/clock'
import { useCaseWords } from './useCaseWords'

/** The parts that run side by side, each with its clock or what it came to. */
defineProps<{ view: CaseView }>()
const { lastDay, kindWord, partyName } = useCaseWords()
const now = useNow()
</script>

<template>
  <ul v-if="view.summary.parts.length" class="parts" :aria-label="$t('cases.parts')">
    <li v-for="it in view.summary.parts" :key="it.side" data-testid="case-part" :data-outcome="it.outcome">
      <b>{{ partyName(view, it.side) }}</b>
      <span class="small quiet">{{
        it.outcome
          ? kindWord(view.summary.kind, 'parts', it.outcome)
          : it.settledAt
            ? $t('cases.partDone')
            : view.summary.state === 'answered' || view.summary.ending
              ? $t('cases.partOpen')
              : $t(it.dueAt! <= now ? 'cases.partLate' : 'cases.partDue', { day: lastDay(it.dueAt!) })
      }}</span>
    </li>
  </ul>
</template>

<style scoped>
.parts {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
}
.parts > li {
  display: grid;
  padding: 8px 12px;
  border: 1px solid var(--line);
  border-radius: var(--r-s);
}
</style>
