import { base, ink, numbers } from '@/officer/core/charts/style'
import type { Option } from '@/officer/core/charts/echarts'
import type { Pocket } from '@/member/registry/transfer/api'

type Say = (key: string, figures?: Record<string, number>) => string

/** Letters not presented, by how long ago they were issued. */
export function pocketBars(pocket: Pocket, say: Say): Option {
  const { gold, text } = ink()
  return {
    ...base(),
    legend: { show: false },
    xAxis: {
      type: 'category',
      data: pocket.days.map((n) => say('transfer.daysAtLeast', { n })),
      axisLabel: { color: text },
    },
    yAxis: numbers(),
    series: [
      {
        name: say('transfer.letters'),
        type: 'bar',
        barMaxWidth: 56,
        data: pocket.counts,
        itemStyle: { color: gold, borderRadius: [4, 4, 0, 0] },
        label: { show: true, position: 'top', color: text },
      },
    ],
  }
}
