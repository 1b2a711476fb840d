<script setup lang="ts">
import type { Adjustment } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Figure from '@/shared/pages/Figure.vue'
import { partsOf } from './facts'
import { usePeriodName } from './usePeriodName'

/** Figures that are no longer what was sent. */
defineProps<{ title: string; lines: Adjustment[]; node: string; asOf: number }>()
const { t, count } = useFormat()
const nameOf = usePeriodName()
</script>

<template>
  <section v-if="lines.length" class="card stack" data-testid="adjustments">
    <h2>{{ title }}</h2>
    <ul class="list">
      <li v-for="{ period, was, now } in lines" :key="period + now.definition">
        <Figure :ratio="now" :as-of="asOf" :to="partsOf(node, period, now.definition)">
          ·
          {{
            t('records.forms.was', {
              period: nameOf(period),
              was: `${count(was.numerator)}/${count(was.denominator)}`,
            })
          }}
        </Figure>
      </li>
    </ul>
  </section>
</template>
