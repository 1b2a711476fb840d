<script setup lang="ts">
import type { Counts } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'

/** The formal figures of attendance, as the minutes will have them. */
defineProps<{ counts: Counts }>()
const { t, count } = useFormat()
const FIGURES = ['expected', 'present', 'excused', 'absent'] as const
</script>

<template>
  <dl :aria-label="t('console.figures')">
    <div v-for="it in FIGURES" :key="it">
      <dt>{{ t(it === 'expected' ? 'console.expected' : `terms.presence.${it}`) }}</dt>
      <dd :data-testid="`console-${it}`">{{ count(counts[it]) }}</dd>
    </div>
  </dl>
</template>

<style scoped>
dl {
  display: flex;
  flex-wrap: wrap;
  justify-content: center;
  gap: 0 24px;
}
div {
  display: flex;
  align-items: baseline;
  gap: 6px;
}
dd {
  font-size: 1.1875rem;
  font-weight: 600;
}
</style>
