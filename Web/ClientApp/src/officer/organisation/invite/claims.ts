import { post } from '@/shared/api/http'
import type { ClaimLine } from '@/shared/api/schema'

/** As many as the hub decides in one command. */
const AT_ONCE = 200

/** Those that can be confirmed together, without a look at each. */
export const matching = (claims: ClaimLine[]) =>
  claims.filter((it) => it.verdict === 'matches').slice(0, AT_ONCE)

export const mayConfirm = (claim: ClaimLine) => claim.verdict === 'matches' || claim.verdict === 'noPhone'

export const decide = (id: string, claims: ClaimLine[], confirm: boolean) =>
  post('/api/nodes/{id}/claims', { claims: claims.slice(0, AT_ONCE).map((it) => it.id), confirm }, { id })
