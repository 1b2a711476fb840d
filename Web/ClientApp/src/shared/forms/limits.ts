import { TEXT_LIMITS } from '@/shared/api/textLimits'
import { codePoints } from '@/shared/format/number'

/** The request's field that declares it, as `Record.field`. A number is for the live hub's texts, which have no record. */
export type Limit = keyof typeof TEXT_LIMITS | number

export const lengthOf = (limit: Limit): number => (typeof limit === 'number' ? limit : TEXT_LIMITS[limit].max)

const is = (limit: Limit | undefined, mark: 'lines' | 'list') =>
  typeof limit === 'string' && mark in TEXT_LIMITS[limit]
export const keepsLines = (limit?: Limit): boolean => is(limit, 'lines')

/** How many characters are too many; zero or less where the text fits. A list is typed as lines, each with the limit. */
export function excess(text: string, limit: Limit): number {
  const items = is(limit, 'list') && !keepsLines(limit) ? text.split('\n') : [text]
  return items.reduce((most, it) => Math.max(most, codePoints(it.trim())), 0) - lengthOf(limit)
}
