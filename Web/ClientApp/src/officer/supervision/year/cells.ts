import type { DutyCell, DutyRow, DutyYear } from '@/shared/api/schema'
import { toField } from '@/shared/format/time'
import { serverNow } from '@/shared/live/clock'

export const MONTHS: Record<DutyRow['cycle'], number> = { month: 1, quarter: 3, halfYear: 6, year: 12 }
const PROOFS: Record<string, string> = {
  evaluation: 'evaluations',
  election: 'elections',
  bulletin: 'bulletins',
}

/** The page on which a duty is done, where that is not a gathering. */
export const pageOf = (node: string, duty: string): string | undefined =>
  ({
    talks: `/org/year/${node}/talks`,
    reviews: `/org/year/${node}/reviews`,
    dues: `/org/dues?node=${node}`,
    bulletin: `/org/bulletins?node=${node}`,
    evaluation: `/org/elections?node=${node}`,
    election: `/org/elections?node=${node}`,
  })[duty]

/** The fact that a cell stands for. */
export const factOf = (row: DutyRow, cell: DutyCell): string | undefined =>
  cell.proof && `/${PROOFS[row.id] ?? (cell.state === 'planned' ? 'meeting' : 'minutes')}/${cell.proof}`

/** Where the reader enters a meeting of that period which was held without the hub. That reaches back to last year. */
export const lateEntryOf = (year: DutyYear, row: DutyRow, cell: DutyCell): string | undefined =>
  row.kind && year.acts && year.year >= Number(toField(serverNow()).slice(0, 4)) - 1
    ? `/org/late-entry?node=${year.node}&type=${row.kind}&month=${cell.first.slice(0, 7)}`
    : undefined

/** The policy's figures, each with its least and greatest value. */
export const FIGURES = {
  shortestMinutes: [5, 240],
  signDays: [1, 30],
  duesPercent: [1, 100],
  lineMonths: [1, 24],
  caseMonths: [1, 24],
} as const
