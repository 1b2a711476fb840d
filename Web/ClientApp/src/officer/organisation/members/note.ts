import type { MemberLine } from '@/shared/api/schema'
import { placeOf } from '@/shared/pages/people'

/** What stands beside a name in a list: the offices, and whatever is not the usual case. */
export const noteOn = (
  it: MemberLine,
  term: (group: string, value: string) => string,
  node?: string,
): string =>
  [
    ...(it.roles ?? []).map((role) => term('role', role)),
    it.category && it.category !== 'full' && term('category', it.category),
    it.relation && it.relation !== 'registered' && term('relation', it.relation),
    it.node !== node && placeOf(it),
  ]
    .filter(Boolean)
    .join(' · ')
