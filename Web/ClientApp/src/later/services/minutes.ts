import { fromField, toField } from '@/shared/format/time'
import { serverNow } from '@/shared/live/clock'

export const DAY_MINUTES = 1440
const two = (n: number) => String(n).padStart(2, '0')

export const clockOfMinutes = (minutes: number) => `${two(Math.floor(minutes / 60))}:${two(minutes % 60)}`

/** The day that is so many days ahead, as a date field has it. */
export const dayIn = (days: number) => toField(serverNow() + days * DAY_MINUTES * 60_000).slice(0, 10)

export const momentOf = (day: string, minutes: number) => fromField(`${day}T00:00`) + minutes * 60_000
