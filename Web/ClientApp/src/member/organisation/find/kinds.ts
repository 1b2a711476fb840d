import type { Found } from '@/member/organisation/rights/api'

/** Kinds that can be found: `kind` of the query and of the words `find.kinds`. */
export const kinds = ['organisation', 'virtual', 'club', 'enterprise'] as const

/** The card of an organisation or enterprise, for anyone. */
export const stepPath = (id: string) => `/find/${encodeURIComponent(id)}`

/** Where something that was found leads: its own page for whom that is there, else its card. */
export function placePath(it: Pick<Found, 'id' | 'sort' | 'opens'>): string {
  const id = encodeURIComponent(it.id)
  if (it.sort === 'virtual' || it.sort === 'lifeGroup') return `/groups/${id}`
  if (!it.opens) return stepPath(it.id)
  return it.sort === 'enterprise' ? `/org/enterprises/${id}` : `/branch/${id}`
}
