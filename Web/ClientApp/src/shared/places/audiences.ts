import type { OfficeView } from '@/shared/api/schema'
import type { Audience } from './page'

type Role = OfficeView['role']
const BOARD: Role[] = [
  'secretary',
  'deputy',
  'organisation',
  'publicity',
  'discipline',
  'disciplineSecretary',
  'committeeMember',
]
const SMALL = ['branch', 'jointBranch', 'group']

export const holds =
  (...roles: Role[]): Audience =>
  (who) =>
    who.offices.some((it) => roles.includes(it.role))
export const either =
  (...audiences: Audience[]): Audience =>
  (who) =>
    audiences.some((it) => it(who))
export const both =
  (...audiences: Audience[]): Audience =>
  (who) =>
    audiences.every((it) => it(who))

export const officers: Audience = (who) => who.isOfficer
export const summoners: Audience = (who) => who.opens(['operations', 'clerk'])
/** Who arranges activities, the duty rota and volunteering. */
export const organisers: Audience = (who) => who.opens(['operations'])
/** The secretary, the deputy and the organisation officer. */
export const keepers: Audience = (who) => who.keeps
/** These, and the 党务干事. */
export const rosterKeepers = either(keepers, holds('clerk'))
export const inspectors = holds('discipline', 'disciplineSecretary')
export const leaders = holds('secretary', 'deputy')
export const board = holds(...BOARD)
/** Officers of the topmost organisation. */
export const root: Audience = (who) => who.me?.operator
/** Who sits on the board of an organisation that has branches below it. */
export const committees: Audience = (who) =>
  who.offices.some((it) => BOARD.includes(it.role) && !SMALL.includes(it.kind))
/** These, and the 党务干事 of such an organisation. */
export const overseesBranches: Audience = (who) =>
  committees(who) || who.offices.some((it) => it.role === 'clerk' && !SMALL.includes(it.kind))
export const branchesOnly: Audience = (who) => !committees(who)
/** The leader of a virtual branch publishes too, without a post in the tree. */
export const publishers: Audience = (who) =>
  who.me?.offices.some(
    (it) => ['secretary', 'deputy', 'publicity', 'publicist'].includes(it.role) && !it.node.startsWith('l-'),
  )
/** For a page that only a line of the inbox or a notice leads to, because it is empty otherwise. */
export const nobody: Audience = () => false
