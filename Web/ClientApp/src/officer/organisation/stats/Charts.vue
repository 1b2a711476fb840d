<script setup lang="ts">
import { computed } from 'vue'
import type { Demonstrations, Targets } from './coverage'
import type { Definition, Growth, NodeCounts } from './api'
import ChartGrid from '@/officer/core/charts/Charts.vue'
import { useFormat } from '@/shared/format/useFormat'
import * as options from './chartOptions'

const props = defineProps<{
  counts: NodeCounts
  growth?: Growth
  targets?: Targets
  units?: Demonstrations
  definitions: Definition[]
}>()
const { t, say } = useFormat()
const nameOf = (id: string) => {
  const found = props.definitions.find((it) => it.id === id)
  return found ? say(found) : id
}
const charts = computed(() => [
  ...(props.counts.children.length
    ? [
        {
          title: t('stats.byChild'),
          option: options.children(props.counts.children, props.units?.byChild ?? [], t),
        },
      ]
    : []),
  { title: t('stats.byKind'), option: options.organisations(props.counts.totals, t) },
  ...(props.targets?.targets ?? [])
    .filter((it) => it.running)
    .map((it) => ({
      title: t('stats.targets.chart', { name: nameOf(it.measure) }),
      option: options.target(it, t),
    })),
  ...(props.growth ? [{ title: t('stats.growth'), option: options.growth(props.growth, t) }] : []),
])
</script>

<template>
  <ChartGrid class="charts" :charts="charts" />
</template>

<style scoped>
@media (min-width: 768px) {
  .charts.charts {
    grid-template-columns: repeat(auto-fit, minmax(420px, 1fr));
  }
}
</style>
