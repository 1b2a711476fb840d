import type { TimeRange } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

export function useVenueWords() {
  const { t, day, clock } = useFormat()
  const hours = ({ from, to }: TimeRange) => `${clock(from)}–${clock(to)}`
  return {
    hours,
    when: (time: TimeRange) => `${day(time.from)} ${hours(time)}`,
    distance: (metres: number) =>
      metres < 1000
        ? t('venues.metres', { n: metres })
        : t('venues.kilometres', { n: (metres / 1000).toFixed(2) }),
  }
}
