<script setup lang="ts">
import { computed } from 'vue'
import Chart from '@/officer/core/charts/Chart.vue'
import type { Option } from '@/officer/core/charts/echarts'
import { base, ink, numbers } from '@/officer/core/charts/style'
import type { ParticipationRow } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { monthsOf, numberOf } from './months'
import { cellOf } from './rows'

/** The year of the top row: attendance as a line over the number of meetings. */
const props = defineProps<{ row: ParticipationRow; year: number }>()
const { t } = useFormat()
const option = computed<Option>(() => {
  const { gold, text, line, bar } = ink()
  const months = monthsOf(props.year)
  const cells = months.map((it) => cellOf(props.row, it))
  return {
    ...base(),
    xAxis: {
      type: 'category',
      data: months.map((it) => t('participation.axisMonth', { n: numberOf(it) })),
      axisLabel: { color: text },
    },
    yAxis: [
      {
        type: 'value',
        min: 0,
        max: 100,
        axisLabel: { color: text, formatter: '{value}%' },
        splitLine: { lineStyle: { color: line } },
      },
      // The bars keep to the lower half, clear of the line.
      { ...numbers(), max: 2 * Math.max(...cells.map((it) => it.meetings)), splitLine: { show: false } },
    ],
    series: [
      {
        type: 'bar',
        name: t('participation.meetingCount'),
        yAxisIndex: 1,
        barMaxWidth: 14,
        data: cells.map((it) => it.meetings || null),
        itemStyle: { color: bar },
      },
      {
        type: 'line',
        name: t('participation.legend.rate'),
        data: cells.map((it) => it.rate ?? null),
        itemStyle: { color: gold },
        lineStyle: { width: 3 },
        symbolSize: 8,
      },
    ],
  }
})
</script>

<template>
  <Chart :title="t('participation.trend', { year })" :option="option" data-testid="participation-trend" />
</template>
