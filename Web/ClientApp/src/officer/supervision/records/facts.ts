/** The page that takes a figure apart, down to the facts behind it. */
export const partsOf = (node: string, period: string, figure: string) => ({
  path: '/org/figures',
  query: { node, period, figure },
})

const ledger = (part: string) => (node: string, period: string) =>
  `/org/ledger?node=${node}&year=${period.slice(0, 4)}&part=${part}`
export const participation = (node: string, period: string) =>
  `/org/participation?node=${node}&year=${period.slice(0, 4)}`
const enterprises = () => '/org/enterprises'
const coverage = (node: string) => `/org/coverage?node=${node}`
const instructors = (node: string) => `/org/instructors?node=${node}`
const PAGES: Record<string, (node: string, period: string) => string> = {
  participation,
  attendance: ledger('gatherings'),
  committeeMeetings: ledger('gatherings'),
  duties: ledger('duties'),
  duesSettled: ledger('dues'),
  postsFilled: (node) => `/org/offices?node=${node}`,
  effective: coverage,
  workCoverage: coverage,
  workers: instructors,
  visited: instructors,
  foundAgain: () => '/org/pocket',
  covered: enterprises,
  founded: enterprises,
  seats: enterprises,
  staff: enterprises,
}

/** Where the facts of one organisation's figure stand, and where a wrong one is corrected. */
export const factsOf = (node: string, period: string, figure: string) =>
  PAGES[figure]?.(node, period) ?? `/stats/${node}`

/** What members state themselves is opened to nobody. */
export const isStated = (figure: string) => /^job|[kK]eyStaff/.test(figure)
