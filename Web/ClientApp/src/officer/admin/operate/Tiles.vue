<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/shared/format/useFormat'
import type { Moment } from './samples'

/** The last second's loads and the last minute's times at a glance; trouble is marked, and said in words. */
const props = defineProps<{ moments: Moment[]; rooms: number }>()
const MINUTE = 60
const { t, count } = useFormat()
const now = computed(() => props.moments[props.moments.length - 1])
const minute = computed(() => props.moments.slice(-MINUTE))
const slowest = (of: (it: Moment) => number) => {
  const ms = Math.max(0, ...minute.value.map(of))
  return ms ? `≤ ${count(ms)} ms` : '–'
}
const trouble = computed(() => Math.round(minute.value.reduce((sum, it) => sum + it.trouble, 0)))
const tiles = computed(() => [
  { key: 'rooms', value: count(props.rooms) },
  { key: 'connections', value: count(now.value?.connections ?? 0) },
  { key: 'postsPerSecond', value: count(now.value?.posts ?? 0) },
  { key: 'ack', value: slowest((it) => it.ackMs) },
  { key: 'lag', value: slowest((it) => it.lagMs) },
  {
    key: 'trouble',
    value: trouble.value ? count(trouble.value) : t('operate.noTrouble'),
    bad: trouble.value > 0,
  },
])
</script>

<template>
  <dl class="tiles">
    <div v-for="tile in tiles" :key="tile.key" class="card" :class="{ bad: tile.bad }">
      <dt>{{ t(`operate.${tile.key}`) }}</dt>
      <dd class="figure" :data-testid="`operate-${tile.key}`">{{ tile.value }}</dd>
    </div>
  </dl>
</template>

<style scoped>
.tiles {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: 12px;
}
.card {
  padding: 12px 16px;
}
dt {
  font-size: 0.9375rem;
  color: var(--ink-2);
}
dd {
  font-size: 1.375rem;
  line-height: 1.3;
}
.bad {
  background: var(--ochre-soft);
}
.bad dd {
  color: var(--ochre);
}
@media (min-width: 768px) {
  .tiles {
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }
}
@media (min-width: 1100px) {
  .tiles {
    grid-template-columns: repeat(6, minmax(0, 1fr));
  }
}
</style>
