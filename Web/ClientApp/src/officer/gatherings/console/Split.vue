<script setup lang="ts">
import { computed } from 'vue'
import type { Turnout } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'

/** Expected and present by category, those whose formal relation is elsewhere apart from those registered here. */
const props = defineProps<{ rows: Turnout[] }>()
const { t, term, count } = useFormat()

const groups = computed(() => {
  const sums = new Map<string, { name: string; tag: string; expected: number; present: number }>()
  for (const row of props.rows) {
    const here = row.relation === 'registered'
    const key = row.category + here
    const held = sums.get(key) ?? {
      name: term('category', row.category),
      tag: here ? t('terms.relation.registered') : t('terms.unregistered'),
      expected: 0,
      present: 0,
    }
    held.expected += row.expected
    held.present += row.present
    sums.set(key, held)
  }
  return [...sums.values()].sort((a, b) => b.expected - a.expected)
})
</script>

<template>
  <section v-if="groups.length" class="card stack">
    <h2>{{ t('console.split') }}</h2>
    <table>
      <thead>
        <tr>
          <th scope="col">{{ t('branch.category') }}</th>
          <th scope="col" class="number">{{ t('console.expected') }}</th>
          <th scope="col" class="number">{{ t('terms.presence.present') }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in groups" :key="row.name + row.tag">
          <th scope="row">{{ row.name }} <span class="tag">{{ row.tag }}</span></th>
          <td class="number">{{ count(row.expected) }}</td>
          <td class="number figure">{{ count(row.present) }}</td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
table {
  width: 100%;
  border-collapse: collapse;
}
th,
td {
  padding: 6px 0;
  text-align: left;
  font-weight: 400;
  border-top: 1px solid var(--line);
}
thead th {
  border: 0;
  font-size: 0.9375rem;
  color: var(--ink-2);
  white-space: nowrap;
}
.number {
  text-align: right;
  padding-left: 12px;
}
</style>
