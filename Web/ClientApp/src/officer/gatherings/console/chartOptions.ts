import { base, ink, numbers } from '@/officer/core/charts/style'
import type { Option } from '@/officer/core/charts/echarts'
import type { Timeline } from '@/shared/api/wire'

type Say = (key: string) => string

export function perMinute(timeline: Timeline, say: Say, clock: (at: number) => string): Option {
  const { gold, text, bar } = ink()
  const axis = numbers()
  return {
    ...base(),
    xAxis: { type: 'category', data: timeline.minutes.map((it) => clock(it.at)), axisLabel: { color: text } },
    yAxis: [axis, { ...axis, splitLine: { show: false } }],
    series: [
      {
        name: say('console.chart.messages'),
        type: 'bar',
        data: timeline.minutes.map((it) => it.messages),
        itemStyle: { color: bar, borderRadius: [3, 3, 0, 0] },
      },
      {
        name: say('console.chart.inside'),
        type: 'line',
        yAxisIndex: 1,
        showSymbol: false,
        data: timeline.minutes.map((it) => it.inside),
        itemStyle: { color: gold },
        lineStyle: { width: 2.5 },
      },
    ],
  }
}

export function speakers({ speakers: { none, one, more } }: Timeline, say: Say): Option {
  const { gold, text, bar } = ink()
  return {
    ...base(),
    legend: { show: false },
    xAxis: numbers(),
    yAxis: {
      type: 'category',
      inverse: true,
      data: [say('console.chart.none'), say('console.chart.one'), say('console.chart.many')],
      axisLabel: { color: text },
    },
    series: [
      {
        type: 'bar',
        barMaxWidth: 34,
        label: { show: true, position: 'right', color: text },
        data: [none, one, more].map((value, index) => ({
          value,
          itemStyle: { color: index === 0 ? bar : gold },
        })),
      },
    ],
  }
}

export function byCategory(
  timeline: Timeline,
  say: Say,
  term: (group: string, value: string) => string,
): Option {
  const { gold, text, bar } = ink()
  const sums = new Map<string, { expected: number; present: number }>()
  for (const row of timeline.byCategory) {
    const held = sums.get(row.category) ?? { expected: 0, present: 0 }
    sums.set(row.category, { expected: held.expected + row.expected, present: held.present + row.present })
  }
  const rows = [...sums.entries()]
  const series = (name: string, color: string, data: number[]) => ({
    name,
    type: 'bar',
    barMaxWidth: 30,
    itemStyle: { color, borderRadius: [3, 3, 0, 0] },
    data,
  })
  return {
    ...base(),
    xAxis: {
      type: 'category',
      data: rows.map(([it]) => term('category', it)),
      axisLabel: { color: text, interval: 0, width: 56, overflow: 'break' },
    },
    yAxis: numbers(),
    series: [
      series(
        say('console.chart.expected'),
        bar,
        rows.map(([, it]) => it.expected),
      ),
      series(
        say('console.chart.present'),
        gold,
        rows.map(([, it]) => it.present),
      ),
    ],
  }
}
