import type { BackfillNote } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** When a meeting was held, as far as that is known. */
export function useHeldTime() {
  const { t, date, clock } = useFormat()
  return (from: number, to?: number, note?: BackfillNote) => {
    if (note?.noStart) return date(from)
    return `${date(from)} ${to && !note?.noEnd ? t('minutes.from', { from: clock(from), to: clock(to) }) : clock(from)}`
  }
}
