import { get, post } from '@/shared/api/http'
import type { FileCorrection } from '@/shared/api/schema'

export type {
  AuditEntry,
  AccessLogEntry as Look,
  AuditPageView as AuditPage,
  Correction,
  CorrectionField,
  ImportCounts,
  RollNodeView as RollNode,
} from '@/shared/api/schema'

export interface AuditSearch {
  node?: string
  kind?: string
  from?: number
  to?: number
}
export const readAudit = (search: AuditSearch, before?: string) => get('/api/audit', { ...search, before })
export const readLooks = (before?: number) => get('/api/me/looks', { before })
export const readRolls = () => get('/api/rolls')

export const readCorrections = () => get('/api/me/corrections')
export const fileCorrection = (asked: FileCorrection) => post('/api/me/corrections', asked)
export const withdrawCorrection = (id: string) => post('/api/me/corrections/{id}/withdraw', {}, { id })
export const readCorrectionDesk = (closed: boolean) => get('/api/corrections', { closed: closed || '' })
export const decideCorrection = (id: string, apply: boolean, answer: string, figure?: number) =>
  post('/api/corrections/{id}/decide', { apply, answer, figure }, { id })
/** One member's line of a month, for who decides about it; the look is on record. */
export const readDisputed = (id: string) => get('/api/corrections/{id}/line', { id })

export const readImport = (id: string) => get('/api/imports/{id}', { id })
