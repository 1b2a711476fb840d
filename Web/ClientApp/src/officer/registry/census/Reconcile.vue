<script setup lang="ts">
import { computed } from 'vue'
import type { Census } from '@/member/registry/census/api'
import { useFormat } from '@/shared/format/useFormat'
import { answered, RELATIONS, rowsOf } from '@/member/registry/census/sums'

/** The register against the answers: every row and every column sums, and the corner is the headcount. */
const props = defineProps<{ census: Census }>()
const { t, term, count } = useFormat()
const rows = computed(() => rowsOf(props.census.cells))
</script>

<template>
  <section class="card stack">
    <h2>{{ t('census.reconcile') }}</h2>
    <div class="wide" tabindex="0" role="region" :aria-label="t('census.reconcile')">
      <table data-testid="census-table">
        <caption class="sr-only">
          {{ t('census.reconcile') }}
        </caption>
        <thead>
          <tr>
            <th scope="col">{{ t('census.register') }}</th>
            <th v-for="it in RELATIONS" :key="it" scope="col" class="number">{{ term('relation', it) }}</th>
            <th scope="col" class="number">{{ t('census.unanswered') }}</th>
            <th scope="col" class="number">{{ t('census.total') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="row in rows" :key="row.register">
            <th scope="row">{{ term('relation', row.register) }}</th>
            <td v-for="it in RELATIONS" :key="it" class="number" :class="{ same: it === row.register }">
              {{ count(row.answers[it]) }}
            </td>
            <td class="number">{{ count(row.unanswered) }}</td>
            <td class="number figure">{{ count(row.total) }}</td>
          </tr>
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">{{ t('census.total') }}</th>
            <td v-for="it in RELATIONS" :key="it" class="number figure">
              {{ count(answered(census.cells, it)) }}
            </td>
            <td class="number figure">{{ count(census.unanswered) }}</td>
            <td class="number figure" data-testid="census-headcount">{{ count(census.headcount) }}</td>
          </tr>
        </tfoot>
      </table>
    </div>
    <p class="small quiet">{{ t('census.conflicts', { n: count(census.conflicts) }) }}</p>
  </section>
</template>

<style scoped src="@/shared/pages/table.css"></style>
<style scoped>
.same {
  color: var(--pine);
  font-weight: 600;
}
th,
td {
  padding-right: 10px;
}
/* Seven columns: their heads take two lines rather than the table a scroll. */
thead th,
thead th.number {
  white-space: normal;
  vertical-align: bottom;
}
</style>
