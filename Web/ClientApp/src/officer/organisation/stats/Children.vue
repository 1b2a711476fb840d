<script setup lang="ts">
import { computed, ref } from 'vue'
import type { ChildCounts, Line } from './api'
import { useFormat } from '@/shared/format/useFormat'
import { percent } from './useStats'

const props = defineProps<{ rows: ChildCounts[]; line: Line }>()
const STEP = 50
const { t, term, count } = useFormat()
const most = ref(STEP)
const shown = computed(() => props.rows.slice(0, most.value))
</script>

<template>
  <section class="card stack">
    <h2>{{ t('stats.children') }}</h2>
    <table>
      <caption class="sr-only">
        {{ t('stats.children') }}
      </caption>
      <thead>
        <tr>
          <th scope="col">{{ t('stats.organisation') }}</th>
          <th scope="col" class="number">{{ t('stats.members') }}</th>
          <th scope="col" class="number spare">{{ t('stats.registered') }}</th>
          <th scope="col" class="number spare">{{ t('stats.unregistered') }}</th>
          <th scope="col" class="number spare">{{ t('stats.activists') }}</th>
          <th scope="col" class="number spare">{{ t('stats.organisations') }}</th>
          <th scope="col" class="number">{{ t('stats.registeredShare') }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in shown" :key="row.id" data-testid="stats-child">
          <th scope="row">
            <RouterLink class="link" :to="{ path: `/stats/${row.id}`, query: { line } }">{{
              row.name
            }}</RouterLink>
            <span class="small quiet kind">{{ term('kind', row.kind) }}</span>
          </th>
          <td class="number figure">{{ count(row.members) }}</td>
          <td class="number spare">{{ count(row.registered) }}</td>
          <td class="number spare">{{ count(row.unregistered) }}</td>
          <td class="number spare">{{ count(row.activists) }}</td>
          <td class="number spare">{{ count(row.organisations) }}</td>
          <td class="number">{{ percent(row.registeredTenths) }}</td>
        </tr>
      </tbody>
    </table>
    <button v-if="rows.length > most" type="button" class="button slim" @click="most += STEP">
      {{ t('act.more') }}
    </button>
  </section>
</template>

<style scoped src="@/shared/pages/table.css"></style>
<style scoped>
section {
  container-type: inline-size;
}
th[scope='row'] {
  min-width: 7em;
}
/* Goes by the card and the size of the letters. */
@container (max-width: 36rem) {
  .spare {
    display: none;
  }
}
th .link {
  display: inline-block;
  text-wrap: balance;
  margin-right: 8px;
}
.kind {
  display: inline-block;
}
</style>
