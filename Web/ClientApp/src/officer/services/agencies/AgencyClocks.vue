<script setup lang="ts">
import { computed } from 'vue'
import { useCaseWords } from '@/member/cases/useCaseWords'
import type { CaseSummary } from '@/shared/api/schema'
import { useNow } from '@/shared/live/clock'

/** The agencies that the listed requests wait for, each with its next deadline. It leads to that request, and counts nothing. */
const props = defineProps<{ cases: CaseSummary[] }>()
const { lastDay } = useCaseWords()
const now = useNow()
const clocks = computed(() =>
  props.cases
    .filter((it) => it.kind === 'service' && it.state === 'accepted' && !it.isPaused)
    .flatMap(({ id, parts }) => parts.filter((it) => !it.outcome).map((it) => ({ ...it, id })))
    .sort((a, b) => a.dueAt! - b.dueAt!)
    .filter((it, at, all) => all.findIndex((one) => one.side === it.side) === at),
)
</script>

<template>
  <nav v-if="clocks.length" class="row" :aria-label="$t('agencies.clocks')" data-testid="agency-clocks">
    <RouterLink v-for="it in clocks" :key="it.side" :to="`/org/cases/${it.id}`">
      <b>{{ it.name }}</b>
      <span class="quiet">{{
        $t(it.dueAt! <= now ? 'cases.partLate' : 'cases.partDue', { day: lastDay(it.dueAt!) })
      }}</span>
    </RouterLink>
  </nav>
</template>

<style scoped>
a {
  display: grid;
  padding: 4px 12px;
  border: 1px solid var(--line);
  border-radius: var(--r-s);
  background: var(--surface);
  color: inherit;
  font-size: 0.8125rem;
  text-decoration: none;
}
</style>
