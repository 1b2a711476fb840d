import { toField } from '@/shared/format/time'

export const CYCLES = { month: 1, quarter: 3, half: 6, year: 12 } as const
export type Cycle = keyof typeof CYCLES

/** The day in the hub's calendar, such as 2026-12-23. */
export const today = () => toField(Date.now()).slice(0, 10)

/** The first day of the period that runs now, or of one so many later. */
export function firstDay(cycle: Cycle, later = 0): string {
  const [year, month] = today().split('-').map(Number)
  const first = month! - 1 - ((month! - 1) % CYCLES[cycle]) + later * CYCLES[cycle]
  return new Date(Date.UTC(year!, first)).toISOString().slice(0, 10)
}

/** As the hub writes it: 2026-11, 2026-Q4, 2026-H2 or 2026. */
export function periodOf(cycle: Cycle, later = 0): string {
  const [year, month] = firstDay(cycle, later).split('-')
  const number = Math.ceil(Number(month) / CYCLES[cycle])
  return {
    month: `${year}-${month}`,
    quarter: `${year}-Q${number}`,
    half: `${year}-H${number}`,
    year: year!,
  }[cycle]
}
