import { base, ink } from '@/officer/core/charts/style'
import type { Option } from '@/officer/core/charts/echarts'
import type { Moment } from './samples'

type Say = (key: string) => string
type Line = { name: string; of: (it: Moment) => number; color: string; area?: boolean; dash?: boolean }

function lines(moments: Moment[], second: (at: number) => string, series: Line[], whole: boolean): Option {
  const { text, line } = ink()
  return {
    ...base(),
    animation: false,
    xAxis: {
      type: 'category',
      boundaryGap: false,
      data: moments.map((it) => second(it.at)),
      axisLabel: { color: text, hideOverlap: true },
    },
    yAxis: {
      type: 'value',
      min: 0,
      minInterval: whole ? 1 : undefined,
      axisLabel: { color: text },
      splitLine: { lineStyle: { color: line } },
    },
    series: series.map((it) => ({
      name: it.name,
      type: 'line',
      showSymbol: moments.length < 2,
      data: moments.map(it.of),
      itemStyle: { color: it.color },
      lineStyle: { width: 2, type: it.dash ? 'dashed' : 'solid' },
      areaStyle: it.area ? { opacity: 0.12 } : undefined,
    })),
  }
}

export function connections(moments: Moment[], say: Say, second: (at: number) => string): Option {
  const { gold } = ink()
  return lines(
    moments,
    second,
    [{ name: say('operate.connections'), of: (it) => it.connections, color: gold, area: true }],
    true,
  )
}

export function rates(moments: Moment[], say: Say, second: (at: number) => string): Option {
  const { text, bar } = ink()
  return lines(
    moments,
    second,
    [
      { name: say('operate.posts'), of: (it) => it.posts, color: text },
      { name: say('operate.refusals'), of: (it) => it.refusals, color: bar, dash: true },
    ],
    true,
  )
}

export function delays(moments: Moment[], say: Say, second: (at: number) => string): Option {
  const { text, bar } = ink()
  return lines(
    moments,
    second,
    [
      { name: say('operate.ack'), of: (it) => it.ackMs, color: text },
      { name: say('operate.commit'), of: (it) => it.commitMs, color: bar },
      { name: say('operate.lag'), of: (it) => it.lagMs, color: text, dash: true },
    ],
    false,
  )
}

export function load(moments: Moment[], say: Say, second: (at: number) => string): Option {
  const { text, bar } = ink()
  return lines(
    moments,
    second,
    [
      { name: say('operate.processor'), of: (it) => Math.round(it.processor * 100), color: text },
      { name: say('operate.queue'), of: (it) => it.queue, color: bar, dash: true },
    ],
    true,
  )
}
