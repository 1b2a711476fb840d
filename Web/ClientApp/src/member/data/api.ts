import { get, link, post, refuse } from '@/shared/api/http'
import { RefusedError, UNREACHABLE } from '@/shared/api/refusal'
import type { FileCorrection, ImportLine, ImportReport } from '@/shared/api/schema'

export type {
  AuditEntry,
  AuditLook as Look,
  AuditPageView as AuditPage,
  Correction,
  CorrectionField,
  ImportCounts,
  ImportLine,
  ImportReport,
  RollNodeView as RollNode,
  RosterProblem as ImportProblem,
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
export const withdrawCorrection = (id: string, requestId: string) =>
  post('/api/me/corrections/{id}/withdraw', { requestId }, { id })
export const readCorrectionDesk = (closed: boolean) => get('/api/corrections', { closed: closed || '' })
export const decideCorrection = (
  id: string,
  requestId: string,
  apply: boolean,
  answer: string,
  figure?: number,
) => post('/api/corrections/{id}/decide', { requestId, apply, answer, figure }, { id })
/** One member's line of a month, for who decides about it; the look is on record. */
export const readDisputed = (id: string) => get('/api/corrections/{id}/line', { id })

export const readImport = (id: string) => get('/api/imports/{id}', { id })
export const checkFile = (file: File, tell: (line: ImportLine) => void) =>
  send('/api/imports/check', file, tell)
export const importFile = (
  file: File,
  requestId: string,
  report: ImportReport,
  tell: (line: ImportLine) => void,
) => send(link('/api/imports', { requestId, hash: report.hash, tree: report.tree }), file, tell)

/** Sends the file itself and tells each line of the answer as it comes; returns the last. */
async function send(path: string, file: File, tell: (line: ImportLine) => void): Promise<ImportLine> {
  let last: ImportLine | undefined
  try {
    const response = await fetch(path, {
      method: 'POST',
      headers: { 'X-Hub-Client': '1', 'Content-Type': 'application/octet-stream' },
      credentials: 'same-origin',
      body: file,
    })
    if (!response.ok || !response.body)
      throw refuse(
        response.status,
        await response.json().catch(() => undefined),
        response.headers.get('Retry-After'),
      )
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader()
    let rest = ''
    for (;;) {
      const { value, done } = await reader.read()
      if (done) break
      const lines = (rest + value).split('\n')
      rest = lines.pop() ?? ''
      for (const line of lines) {
        last = JSON.parse(line) as ImportLine
        tell(last)
      }
    }
  } catch (error) {
    if (error instanceof RefusedError) throw error
    throw new RefusedError(UNREACHABLE, 0)
  }
  if (last?.kind === 'refused' && last.refusal) throw new RefusedError(last.refusal, 409)
  if (!last || last.kind === 'progress' || last.kind === 'codes') throw new RefusedError(UNREACHABLE, 0)
  return last
}
