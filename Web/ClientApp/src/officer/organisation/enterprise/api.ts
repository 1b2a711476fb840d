import { type Asked, get, post } from '@/shared/api/http'
import type { PageMark, RegisterEnterprise } from '@/shared/api/schema'

export type {
  DeclaredMember as Declaration,
  Enterprise,
  EnterpriseChange,
  EnterprisePageView as EnterprisePage,
  EnterprisesView as Enterprises,
  UnitAdvice as Advice,
  UnitCover as Cover,
  UnitSuggestion as Suggestion,
} from '@/shared/api/schema'

export const readEnterprises = (
  asked: { q?: string; cover?: string; state?: string; seated?: boolean },
  next?: PageMark,
) => get('/api/enterprises', { ...asked, name: next?.name, after: next?.id })
export const readEnterprise = (id: string) => get('/api/enterprises/{id}', { id })
export const registerEnterprise = (asked: RegisterEnterprise) => post('/api/enterprises', asked)
export type EnterpriseVerb =
  | 'amend'
  | 'cover'
  | 'declare'
  | 'withdraw'
  | 'seat'
  | 'end-seat'
  | 'end'
  | 'reopen'
export const changeEnterprise = (
  id: string,
  verb: EnterpriseVerb,
  asked: Asked<`/api/enterprises/{id}/${EnterpriseVerb}`>,
) => post(`/api/enterprises/{id}/${verb}`, asked, { id })

/** `unit.own-branch` as the words name it: `ownBranch`. */
export const ruleKey = (rule: string) =>
  rule.slice(rule.indexOf('.') + 1).replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase())
