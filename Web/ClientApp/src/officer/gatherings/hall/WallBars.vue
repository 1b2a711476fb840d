<script setup lang="ts">
import Bar from '@/shared/components/Bar.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Options or candidates. A row gets its bar once its count may be shown. */
defineProps<{ rows: { label: string; votes?: number; needed?: number }[]; total: number }>()
const { count } = useFormat()
</script>

<template>
  <ul :class="{ many: rows.length > 4, crowded: rows.length > 12 }">
    <li v-for="(row, index) in rows" :key="index">
      <p><span>{{ row.label }}</span><b v-if="row.votes != null">{{ count(row.votes) }}</b></p>
      <Bar
        v-if="row.votes != null"
        :share="row.votes / Math.max(1, total)"
        :mark="row.needed ? row.needed / total : undefined"
      />
    </li>
  </ul>
</template>

<style scoped>
ul {
  display: grid;
  gap: 0.5em;
  margin: 0.5em 0 0.7em;
  font-size: 1.3em;
}
p {
  display: flex;
  justify-content: space-between;
  gap: 1em;
}
b {
  flex: none;
}
li .bar {
  margin-top: 0.2em;
  height: 0.6em;
  border-radius: 0.3em;
}
li :deep(i) {
  border-radius: inherit;
}
@media (min-width: 768px) {
  .many {
    grid-template-columns: 1fr 1fr;
    gap: 0.3em 1.5em;
    font-size: 1em;
  }
  .crowded {
    grid-template-columns: 1fr 1fr 1fr;
  }
}
</style>
