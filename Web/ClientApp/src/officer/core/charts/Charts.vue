<script setup lang="ts">
import Chart from './Chart.vue'
import type { Option } from './echarts'

/** Charts below each other on a phone. The page that shows them says how many stand side by side on a wide screen. */
defineProps<{ charts: { title: string; option: Option }[] }>()
</script>

<template>
  <div class="charts">
    <Chart v-for="it in charts" :key="it.title" :title="it.title" :option="it.option" />
  </div>
</template>

<style scoped>
.charts {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 16px;
}
</style>
