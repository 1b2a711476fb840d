<script setup lang="ts">
import { useFormat } from '@/shared/format/useFormat'

/** An organisation's stars, in ink: gold is for people. */
defineProps<{ stars: number }>()
const { say } = useFormat()
</script>

<template>
  <span role="img" :aria-label="say({ zh: `${stars} 星`, en: `${stars} of 5 stars` })" data-testid="stars">{{
    '★'.repeat(stars)
  }}</span>
</template>

<style scoped>
span {
  color: var(--ink);
  letter-spacing: 0.1em;
  white-space: nowrap;
}
</style>
