<script setup lang="ts">
import { computed } from 'vue'
import type { Timeline } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'
import ChartGrid from '@/officer/core/charts/Charts.vue'
import { byCategory, perMinute, speakers } from './chartOptions'

const props = defineProps<{ timeline: Timeline }>()
const { t, term, clock } = useFormat()
const charts = computed(() => [
  { title: t('console.chart.minutes'), option: perMinute(props.timeline, t, clock) },
  { title: t('console.chart.speakers'), option: speakers(props.timeline, t) },
  { title: t('console.chart.categories'), option: byCategory(props.timeline, t, term) },
])
</script>

<template>
  <ChartGrid class="charts" :charts="charts" />
</template>

<style scoped>
/* The report has half of the window for them: the course of the gathering above, the two sums beside each other. */
@media (min-width: 1700px) {
  .charts.charts {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  .charts > :deep(:first-child) {
    grid-column: 1 / -1;
  }
}
</style>
