import { get, post } from '@/shared/api/http'
import type { AwardUnit, SetTarget } from '@/shared/api/schema'

/** Days are yyyy-MM-dd, shares tenths of a percent. */
export type {
  AwardUnit as Award,
  CoverageState as TargetState,
  CoverageTargets as Targets,
  Demonstration,
  DemonstrationList as Demonstrations,
  SetTarget as NewTarget,
  TargetDay,
  TargetProgress as CoverageTarget,
} from '@/shared/api/schema'

export const readTargets = (node: string) => get('/api/nodes/{id}/targets', { id: node })
export const readDemonstrations = (node: string) => get('/api/nodes/{id}/demonstrations', { id: node })
export const setTarget = (node: string, target: SetTarget) =>
  post('/api/nodes/{id}/targets', target, { id: node })
export const dropTarget = (node: string, id: string, why: string) =>
  post('/api/nodes/{id}/targets/drop', { id, why }, { id: node })
export const awardUnit = (node: string, award: AwardUnit) =>
  post('/api/nodes/{id}/demonstrations', award, { id: node })
export const reviewUnit = (node: string, id: string, review: string, until: string) =>
  post('/api/nodes/{id}/demonstrations/review', { id, review, until }, { id: node })
export const revokeUnit = (node: string, id: string, why: string) =>
  post('/api/nodes/{id}/demonstrations/revoke', { id, why }, { id: node })
