import { TEXT_LIMITS } from '@/shared/api/textLimits'
import { codePoints } from '@/shared/format/number'

/** The request's field that declares it, as `Record.field`. A number is for the live hub's texts, which have no record. */
export type Limit = keyof typeof TEXT_LIMITS | number

export const lengthOf = (limit: Limit): number => (typeof limit === 'number' ? limit : TEXT_LIMITS[limit].max)

export const keepsLines = (limit?: Limit): boolean =>
  typeof limit === 'string' && 'lines' in TEXT_LIMITS[limit]

/** How many characters are too many; zero or less where the text fits. */
export const excess = (text: string, limit: Limit): number => codePoints(text.trim()) - lengthOf(limit)
