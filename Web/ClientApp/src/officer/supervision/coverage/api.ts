import { post } from '@/shared/api/http'
import type { MassKind, TieHolder, UnitKind } from '@/shared/api/schema'

export const UNIT_KINDS: readonly UnitKind[] = ['company', 'individual', 'social']
export const MASS_KINDS: readonly MassKind[] = ['union', 'youth', 'women']

export const tie = (id: string, { member, kind, node }: TieHolder) =>
  post('/api/enterprises/{id}/ties', { member, kind, node }, { id })
export const endTie = (id: string) => post('/api/ties/{id}/end', {}, { id })
/** With a day, it takes back the visit of that day. */
export const recordVisit = (id: string, withdraw?: string) =>
  post('/api/enterprises/{id}/visits', { withdraw }, { id })
/** Without a day, it takes the entry back. */
export const setMass = (id: string, kind: MassKind, foundedOn?: string) =>
  post('/api/enterprises/{id}/mass', { kind, foundedOn }, { id })
