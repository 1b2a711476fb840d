<script setup lang="ts">
import { computed } from 'vue'
import ChartGrid from '@/officer/core/charts/Charts.vue'
import { useFormat } from '@/shared/format/useFormat'
import { connections, delays, load, rates } from './chartOptions'
import type { Moment } from './samples'

const props = defineProps<{ moments: Moment[] }>()
const { t, second } = useFormat()
const charts = computed(() => [
  { title: t('operate.connections'), option: connections(props.moments, t, second) },
  { title: t('operate.rates'), option: rates(props.moments, t, second) },
  { title: t('operate.delays'), option: delays(props.moments, t, second) },
  { title: t('operate.load'), option: load(props.moments, t, second) },
])
</script>

<template>
  <ChartGrid class="charts" :charts="charts" />
</template>

<style scoped>
@media (min-width: 768px) {
  .charts.charts {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
}
</style>
