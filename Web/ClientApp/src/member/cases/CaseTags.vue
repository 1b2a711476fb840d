<script setup lang="ts">
import type { CaseSummary } from '@/shared/api/schema'
import { useCaseWords } from './useCaseWords'

/** Ochre is only for who is late and can end it. */
defineProps<{ summary: CaseSummary }>()
const { state } = useCaseWords()
</script>

<template>
  <span class="tags">
    <span class="tag">{{ $t(`cases.kinds.${summary.kind}`) }}</span>
    <span
      class="tag"
      :class="{ pine: summary.ending === 'solved' || summary.ending === 'agreed' }"
      data-testid="case-state"
      >{{ state(summary) }}</span
    >
    <span v-if="summary.isLate" class="tag" :class="{ ochre: summary.isMine }">{{ $t('cases.late') }}</span>
    <span v-else-if="summary.isMine" class="tag yours">{{ $t('cases.yours') }}</span>
  </span>
</template>

<style scoped>
.tags {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 8px;
}
.yours {
  color: var(--ink);
  font-weight: 600;
}
</style>
