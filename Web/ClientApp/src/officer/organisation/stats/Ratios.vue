<script setup lang="ts">
import type { Ratio } from './api'
import { useFormat } from '@/shared/format/useFormat'
import Figure from '@/shared/pages/Figure.vue'
import { useSession } from '@/shared/stores/session'
import { partsOf } from '@/officer/supervision/records/facts'
import { periodOf } from '@/officer/supervision/records/periods'

/** The figures of today's rosters, and the way to those of a period. */
defineProps<{ node: string; ratios: Ratio[]; asOf: number }>()
const { t } = useFormat()
const session = useSession()
</script>

<template>
  <section class="card stack">
    <h2>{{ t('stats.ratios') }}</h2>
    <ul class="list">
      <li v-for="it in ratios" :key="it.definition">
        <Figure
          :ratio="it"
          :as-of="asOf"
          :to="session.has('records') ? partsOf(node, periodOf('quarter'), it.definition) : undefined"
        />
      </li>
    </ul>
    <RouterLink
      v-if="session.has('records')"
      class="button"
      :to="`/org/figures?node=${node}`"
      data-testid="stats-figures"
      >{{ t('stats.ofPeriods') }}</RouterLink
    >
  </section>
</template>
