<script setup lang="ts">
import { computed } from 'vue'
import type { Timeline } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'

/** How many sat here minute by minute, below the line of all who are expected. */
const props = defineProps<{ timeline: Timeline; expected: number }>()
const { t, count, clock } = useFormat()
const inside = computed(() => props.timeline.minutes.map((it) => it.inside))
const most = computed(() => Math.max(1, props.expected, ...inside.value))
const line = computed(() =>
  inside.value
    .map((n, index) => `${(100 * index) / (inside.value.length - 1)},${100 - (100 * n) / most.value}`)
    .join(' '),
)
const all = computed(() => 100 - (100 * props.expected) / most.value)
</script>

<template>
  <figure v-if="inside.length > 1" data-testid="console-course">
    <figcaption class="spread tiny quiet">
      <span>{{ t('console.began', { t: clock(timeline.from), n: count(inside[0]!) }) }}</span>
      <span v-if="expected">{{ t('console.dashed', { n: count(expected) }) }}</span>
    </figcaption>
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
      <polygon :points="`0,100 ${line} 100,100`" />
      <polyline :points="line" />
      <line v-if="expected" x2="100" :y1="all" :y2="all" />
    </svg>
  </figure>
</template>

<style scoped>
svg {
  display: block;
  width: 100%;
  height: 4rem;
  margin-top: 8px;
  border-bottom: 1px solid var(--line);
  overflow: visible;
}
polygon {
  fill: var(--gold);
  opacity: 0.25;
}
polyline,
line {
  fill: none;
  stroke: var(--rim);
  stroke-width: 2;
  vector-effect: non-scaling-stroke;
}
line {
  stroke: var(--edge);
  stroke-width: 1.5;
  stroke-dasharray: 3 5;
}
</style>
