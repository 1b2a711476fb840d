<script setup lang="ts">
import { computed } from 'vue'
import type { CategoryCount } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'

/** Chart and table in one: each row says its figure and draws it, so nothing is told by colour or length alone. */
const props = defineProps<{ rows: CategoryCount[] }>()
const { t, term, count } = useFormat()
const total = computed(() => props.rows.reduce((sum, it) => sum + it.members, 0))
const sorted = computed(() => [...props.rows].sort((a, b) => b.members - a.members))
</script>

<template>
  <details class="fold">
    <summary>{{ t('branch.composition') }}</summary>
    <table>
      <caption class="sr-only">
        {{ t('branch.compositionTable') }}
      </caption>
      <thead>
        <tr>
          <th scope="col">{{ t('branch.category') }}</th>
          <th scope="col">{{ t('branch.relation') }}</th>
          <th scope="col" class="number">{{ t('branch.people') }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in sorted" :key="row.category + row.relation">
          <th scope="row">
            {{ term('category', row.category) }}
            <progress
              :max="total"
              :value="row.members"
              aria-hidden="true"
              :class="{ away: row.relation !== 'registered' }"
            />
          </th>
          <td>{{ term('relation', row.relation) }}</td>
          <td class="number figure">{{ count(row.members) }}</td>
        </tr>
      </tbody>
    </table>
  </details>
</template>

<style scoped src="@/shared/pages/table.css"></style>

<style scoped>
.number {
  text-align: right;
  padding-right: 0;
}
progress {
  display: block;
  width: 100%;
  height: 6px;
  border: 0;
  appearance: none;
  background: none;
}
progress::-webkit-progress-bar {
  background: none;
}
progress::-webkit-progress-value {
  background: var(--gold);
  border-radius: 3px;
}
progress::-moz-progress-bar {
  background: var(--gold);
}
progress.away::-webkit-progress-value {
  background: var(--edge);
}
progress.away::-moz-progress-bar {
  background: var(--edge);
}
</style>
