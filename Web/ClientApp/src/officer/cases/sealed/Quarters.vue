<script setup lang="ts">
import type { QuarterCount } from '@/shared/api/schema'

/** The only statistic of reports. */
defineProps<{ quarters: QuarterCount[] }>()
</script>

<template>
  <section class="card stack">
    <h2>{{ $t('sealed.quarters') }}</h2>
    <p class="small quiet">{{ $t('sealed.quartersLine') }}</p>
    <ul class="list">
      <li v-for="it in quarters" :key="it.quarter" class="spread" data-testid="quarter">
        <span>{{ $t('sealed.quarter', { year: it.quarter.slice(0, 4), nth: it.quarter.at(-1) }) }}</span>
        <span class="figure">{{ it.count ?? $t('sealed.few') }}</span>
      </li>
    </ul>
  </section>
</template>
