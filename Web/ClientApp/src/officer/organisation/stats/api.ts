import { get, link, post } from '@/shared/api/http'
import type { Line } from '@/shared/api/schema'
import type { Category, Relation } from '@/shared/api/wire'

export type {
  ChildCounts,
  Composition,
  CountCell as Cell,
  Definition,
  EnterpriseFigures as Enterprises,
  Line,
  NodeCoverage as Coverage,
  NodeFigures as NodeCounts,
  PeopleView as People,
  Ratio,
  RecountState as Recount,
  RosterGrowth as Growth,
} from '@/shared/api/schema'

export const readCounts = (node: string, line: Line) => get('/api/nodes/{id}/counts', { id: node, line })
export const readCoverage = (node: string) => get('/api/nodes/{id}/coverage', { id: node })
export const readGrowth = (node: string) => get('/api/nodes/{id}/growth', { id: node })
export const readDefinitions = () => get('/api/definitions')
export const readPeople = (node: string, category: Category, relation: Relation, after?: string) =>
  get('/api/nodes/{id}/counts/names', { id: node, category, relation, after })
export const exportOf = (node: string, ending: 'csv' | 'xlsx', line: Line) =>
  link(`/api/nodes/{id}/counts.${ending}`, { id: node, line })
export const startRecount = () => post('/api/counts/recount', {})
export const readRecount = () => get('/api/counts/recount')
