import type { GatheringType } from '@/shared/api/schema'

/** Whether each kind is 组织生活, as `IsOrganisationalLife` says on the server. A new kind has to be added here. */
const IS_LIFE: Record<GatheringType, boolean> = {
  flash: false,
  branchMeeting: true,
  branchCommittee: false,
  groupMeeting: true,
  lesson: true,
  themeDay: true,
  organisationalLife: true,
  democraticLife: false,
  partyCommittee: false,
  secretaries: false,
  jointActivity: false,
}
export const KINDS = Object.keys(IS_LIFE) as GatheringType[]

const SETS = {
  all: {},
  required: { kinds: 'branchMeeting,branchCommittee,groupMeeting,lesson' },
  signedLife: { kinds: KINDS.filter((it) => IS_LIFE[it]).join(), signed: true },
}
type KindSet = keyof typeof SETS
export const KIND_SETS = Object.keys(SETS) as KindSet[]

/** Which meetings the table counts. */
export type Filter = KindSet | GatheringType

export const isKindSet = (filter: Filter): filter is KindSet => filter in SETS

export const parseFilter = (text: unknown): Filter =>
  [...KIND_SETS, ...KINDS].find((it) => it === text) ?? 'all'

/** The filter as the hub's routes take it. */
export const filterQuery = (filter: Filter): { kinds?: string; signed?: boolean } =>
  isKindSet(filter) ? SETS[filter] : { kinds: filter }
