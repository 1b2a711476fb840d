import type { DutyCell, DutyRow } from '@/shared/api/schema'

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

/** The policy's figures, each with its least and greatest value. */
export const FIGURES = {
  shortestMinutes: [5, 240],
  signDays: [1, 30],
  duesPercent: [1, 100],
  lineMonths: [1, 24],
  caseMonths: [1, 24],
} as const
