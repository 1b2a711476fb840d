import type { UnitKind } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

export function useCoverageWords() {
  const { t, date, yearMonth } = useFormat()
  return {
    unit: (kind: UnitKind, large: boolean) =>
      t(`coverage.kind.${kind}`) + (large ? ` · ${t('coverage.kind.large')}` : ''),
    lastVisit: (day?: string) =>
      day ? t('coverage.lastVisit', { day: date(day) }) : t('coverage.neverVisited'),
    /** Of a period such as 2026-Q3. */
    period(id: string) {
      const [year, part] = id.split('-')
      if (!part) return t('coverage.period.year', { year })
      return /^\d/.test(part) ? yearMonth(id) : t(`coverage.period.${part}`, { year })
    },
  }
}
