import type { MatterView } from '@/shared/api/schema'
import { isStudy, talkPath } from '@/shared/live/ids'

/** Where several matters of one kind are dealt with. Flags and minutes have no list: there the most urgent one opens. */
const LISTS: Partial<Record<MatterView['kind'], string>> = {
  admission: '/org/development',
  auditProposal: '/org/assessment',
  branchAudit: '/org/audits',
  card: '/org/cards',
  case: '/org/cases',
  census: '/census',
  candidates: '/org/approvals',
  elected: '/org/approvals',
  chat: '/org/chats',
  consultation: '/desk',
  contract: '/org/contracts',
  attestation: '/org/attestations',
  selection: '/org/selections',
  correction: '/org/corrections',
  declaration: '/org/declarations',
  development: '/org/development',
  handover: '/org/instructors?list=handovers',
  offered: '/org/visits',
  visit: '/org/visits',
  leaver: '/org/leavers',
  lesson: '/org/lessons',
  passphrase: '/org/sealed',
  pool: '/org/cases',
  sealed: '/org/sealed',
  study: '/org/study',
  term: '/org/offices',
  transfer: '/org/transfers',
  venue: '/activities/venues',
}
const PAGES: Partial<Record<MatterView['kind'], (id: string) => string>> = {
  assessment: (id) => `/org/assessment/${id}`,
  auditProposal: (id) => `/org/assessment/${id}`,
  branchAudit: (id) => `/org/audits/${id}`,
  finding: (id) => `/org/audits/${id}`,
  task: (id) => `/org/tasks/${id}`,
  card: (id) => `/card/${id}`,
  case: (id) => `/org/cases/${id}`,
  census: (id) => `/census/${id}`,
  candidates: (id) => `/elections/${id}`,
  elected: (id) => `/elections/${id}`,
  evaluation: (id) => `/evaluations/${id}`,
  consultation: (id) => `/desk/${id}`,
  dues: (id) => `/org/dues?node=${id}`,
  exclusion: (id) => `/org/voting?node=${id}`,
  fundReport: (id) => `/branch/funds?node=${id}`,
  funds: (id) => `/org/funds?node=${id}&tab=entries`,
  flags: (id) => (isStudy(id) ? talkPath(id) : `/console/${id}?tab=order`),
  lesson: talkPath,
  minutes: (id) => `/minutes/${id}?sign`,
  selection: (id) => `/org/selections/${id}`,
  scoreDispute: (id) => `/org/selections/${id}`,
  proposal: (id) => `/meeting/${id}`,
  platform: (id) => `/org/study/${id}`,
  study: (id) => `/org/study/${id}`,
  term: (id) => `/org/offices?node=${id}`,
  transfer: (id) => `/transfer/${id}`,
}

/** Where the next step is taken. */
export const pathOf = ({ kind, count, id, to }: MatterView): string =>
  (count > 1 ? LISTS[kind] : undefined) ?? to ?? PAGES[kind]?.(id) ?? LISTS[kind] ?? '/org'

/** The hub reads at most a page of each kind. */
export const atLeast = (count: number): string => (count > 99 ? '99+' : `${count}`)

/** Whether a deadline of these lines passed in that time, or one that was put off came back. */
export const changesBetween = (lines: MatterView[], from: number, to: number): boolean =>
  lines.flatMap((it) => [it.due, it.until]).some((at) => at !== undefined && from <= at && at < to)

/** The rest is behind 更多. */
export const LINES_MOST = 7

/** Lines by the node of their post. The post with the most urgent line comes first. */
export function byPost(lines: MatterView[]): Map<string, MatterView[]> {
  const posts = new Map<string, MatterView[]>()
  for (const line of lines) posts.set(line.node, [...(posts.get(line.node) ?? []), line])
  return posts
}
