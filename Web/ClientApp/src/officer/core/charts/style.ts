import type { Option } from './echarts'

/** Gold counts people; everything else is grey. */
export function ink() {
  const style = getComputedStyle(document.documentElement)
  const of = (name: string) => style.getPropertyValue(name).trim()
  return {
    gold: of('--gold'),
    text: of('--ink-2'),
    line: of('--line'),
    bar: of('--edge'),
  }
}

/** The second kind of bar is told from the first without colours, too. */
const STRIPES = {
  color: 'rgb(255 255 255 / 45%)',
  dashArrayX: [1, 0],
  dashArrayY: [2, 5],
  rotation: -Math.PI / 4,
}

/** Canvas only: a tooltip in HTML would need inline styles, which the policy refuses. */
export function base(): Option {
  const { text } = ink()
  return {
    animation: !window.matchMedia('(prefers-reduced-motion: reduce)').matches,
    aria: { enabled: true, decal: { show: true, decals: [{ symbol: 'none' }, STRIPES] } },
    textStyle: { fontFamily: getComputedStyle(document.body).fontFamily, color: text },
    tooltip: { trigger: 'axis', renderMode: 'richText' },
    grid: { left: 8, right: 24, top: 36, bottom: 4, outerBoundsMode: 'same' },
    legend: { top: 0, textStyle: { color: text, fontSize: 13 } },
  }
}

/** An axis of whole numbers. */
export function numbers() {
  const { text, line } = ink()
  return {
    type: 'value',
    minInterval: 1,
    axisLabel: { color: text, hideOverlap: true },
    splitLine: { lineStyle: { color: line } },
  } as const
}
