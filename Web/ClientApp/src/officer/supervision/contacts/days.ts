import { toField } from '@/shared/format/time'
import { serverNow } from '@/shared/live/clock'

/** The day so many days from today, for a date field. */
export const inDays = (days: number) => toField(serverNow() + days * 86_400_000).slice(0, 10)
