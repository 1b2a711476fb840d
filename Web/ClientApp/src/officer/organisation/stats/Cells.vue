<script setup lang="ts">
import { computed } from 'vue'
import type { Cell } from './api'
import { useFormat } from '@/shared/format/useFormat'

/** Who is there, by category and relation; where the names may be seen, each figure leads to them. */
const props = defineProps<{ cells: Cell[]; mayName: boolean }>()
const emit = defineEmits<{ names: [cell: Cell] }>()
const { t, term, count } = useFormat()
const rows = computed(() =>
  [...props.cells].filter((it) => it.subtree > 0).sort((a, b) => b.subtree - a.subtree),
)
const total = computed(() => rows.value.reduce((sum, it) => sum + it.subtree, 0))
</script>

<template>
  <section class="card stack">
    <h2>{{ t('stats.composition') }}</h2>
    <table>
      <caption class="sr-only">
        {{ t('stats.composition') }}
      </caption>
      <thead>
        <tr>
          <th scope="col">{{ t('stats.category') }}</th>
          <th scope="col" class="number">{{ t('stats.own') }}</th>
          <th scope="col" class="number">{{ t('stats.subtree') }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows" :key="row.category + row.relation">
          <th scope="row">
            {{ term('category', row.category) }}
            <span class="small quiet">{{ term('relation', row.relation) }}</span>
          </th>
          <td class="number">{{ count(row.own) }}</td>
          <td class="number figure">
            <button
              v-if="mayName"
              type="button"
              class="link"
              :data-testid="`names-${row.category}-${row.relation}`"
              :aria-label="t('stats.namesOf', { n: count(row.subtree) })"
              @click="emit('names', row)"
            >
              {{ count(row.subtree) }}
            </button>
            <template v-else>{{ count(row.subtree) }}</template>
          </td>
        </tr>
      </tbody>
      <tfoot>
        <tr>
          <th scope="row" colspan="2">{{ t('stats.people') }}</th>
          <td class="number figure" data-testid="stats-people">{{ count(total) }}</td>
        </tr>
      </tfoot>
    </table>
  </section>
</template>

<style scoped src="@/shared/pages/table.css"></style>
