import { get, post } from '@/shared/api/http'
import type { CensusEvidence, OpenCensus } from '@/shared/api/schema'
import type { Relation } from '@/shared/api/wire'

export type {
  Census as CensusBrief,
  CensusCell,
  CensusEvidence as Evidence,
  CensusLine,
  CensusView as Census,
  OwnCensus,
} from '@/shared/api/schema'
export type CensusList = 'unanswered' | 'conflicts' | 'all'

export const readOwnCensuses = () => get('/api/censuses')
export const readCensuses = (node: string) => get('/api/nodes/{id}/censuses', { id: node })
export const openCensus = (body: OpenCensus) => post('/api/censuses', body)
export const readCensus = (id: string, node?: string) => get('/api/censuses/{id}', { id, node })
export const readCensusLines = (id: string, list: CensusList, node?: string, after?: string) =>
  get('/api/censuses/{id}/lines', { id, list, node, after })
export const answerCensus = (id: string, answer: Relation, evidence?: CensusEvidence, member?: string) =>
  post('/api/censuses/{id}/answer', { answer, evidence, member }, { id })
export const closeCensus = (id: string) => post('/api/censuses/{id}/close', {}, { id })
export const applyCensus = (id: string, members: string[]) =>
  post('/api/censuses/{id}/apply', { members }, { id })
