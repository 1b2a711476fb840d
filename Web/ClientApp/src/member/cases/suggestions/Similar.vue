<script setup lang="ts">
import type { SimilarSuggestion } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** Somebody else's suggestion, and what came of it. */
defineProps<{ suggestion: SimilarSuggestion }>()
const { t, dayOnly } = useFormat()
</script>

<template>
  <span class="similar">
    <span class="text">{{ suggestion.text }}</span>
    <span class="small quiet">
      {{ dayOnly(suggestion.at) }} ·
      {{ suggestion.outcome ? t(`suggestions.outcomes.${suggestion.outcome}`) : t('suggestions.waits') }}
    </span>
  </span>
</template>

<style scoped>
.similar {
  display: grid;
  overflow-wrap: anywhere;
}
.text {
  display: -webkit-box;
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 4;
}
</style>
