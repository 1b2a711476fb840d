import { post } from '@/shared/api/http'
import type { MassKind, TieHolder, UnitKind } from '@/shared/api/schema'

export const UNIT_KINDS: readonly UnitKind[] = ['company', 'individual', 'social']
export const MASS_KINDS: readonly MassKind[] = ['union', 'youth', 'women']

export const tie = (id: string, { member, kind, node }: TieHolder, requestId: string) =>
  post('/api/enterprises/{id}/ties', { requestId, member, kind, node }, { id })
export const endTie = (id: string, requestId: string) => post('/api/ties/{id}/end', { requestId }, { id })
/** With a day, it takes back the visit of that day. */
export const recordVisit = (id: string, requestId: string, withdraw?: string) =>
  post('/api/enterprises/{id}/visits', { requestId, withdraw }, { id })
/** Without a day, it takes the entry back. */
export const setMass = (id: string, requestId: string, kind: MassKind, foundedOn?: string) =>
  post('/api/enterprises/{id}/mass', { requestId, kind, foundedOn }, { id })
