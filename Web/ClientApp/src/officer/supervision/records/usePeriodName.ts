import { useFormat } from '@/shared/format/useFormat'

export function usePeriodName() {
  const { t, yearMonth } = useFormat()
  return (period: string) => {
    const [year, part] = period.split('-')
    if (!part) return t('records.periods.year', { year })
    return /^\d/.test(part) ? yearMonth(period) : t(`records.periods.${part}`, { year })
  }
}
