import type { SeatCounts, UnitSeats } from '@/shared/api/schema'

/** So many fit on a desk's screen. */
export const MAX_TILES = 60

export interface Tile {
  node: string
  name: string
  here: number
  expected: number
  /** It stands for several branches, and opens into them. */
  isLevel?: boolean
  /** Only those on the own roster of an organisation that has branches. */
  isRest?: boolean
}

export const absentOf = (it: SeatCounts) => it.expected - it.present - it.excused

/** The tiles of one organisation, in the hub's order: all its branches, or if they are too many, its next level. */
export function tilesOf(units: readonly UnitSeats[], top: string): Tile[] {
  const below = new Map<string | undefined, UnitSeats[]>()
  for (const it of units) if (it.kind !== 'group') below.set(it.above, [...(below.get(it.above) ?? []), it])
  const whole = ({ node, name, seats }: UnitSeats): Tile => ({
    node,
    name,
    here: seats.inside,
    expected: seats.expected,
    isLevel: below.has(node),
  })
  function rest(unit: UnitSeats): Tile[] {
    const left = (of: 'inside' | 'expected') =>
      (below.get(unit.node) ?? []).reduce((sum, it) => sum - it.seats[of], unit.seats[of])
    const [here, expected] = [left('inside'), left('expected')]
    return expected
      ? [{ node: unit.node, name: unit.name, here, expected, isRest: below.has(unit.node) }]
      : []
  }
  const branches = (unit: UnitSeats): Tile[] => [
    ...rest(unit),
    ...(below.get(unit.node) ?? []).flatMap(branches),
  ]

  const unit = units.find((it) => it.node === top)
  if (!unit) return []
  const all = branches(unit)
  return all.length <= MAX_TILES ? all : [...rest(unit), ...(below.get(top) ?? []).map(whole)]
}

const MAX_CHARACTERS = 10

/** A tile has room for few characters. It drops what every branch's name ends in, and then the middle, since numbers stand last. */
export function shortName(name: string): string {
  const stem = name.replace(/党?支部$/, '')
  const short = !stem || /第[\d一二三四五六七八九十]+$/.test(stem) ? `${stem}支部` : stem
  const isLong = short.length > MAX_CHARACTERS && !/[a-z]{3}/i.test(short)
  return isLong ? `${short.slice(0, 3)}…${short.slice(4 - MAX_CHARACTERS)}` : short
}
