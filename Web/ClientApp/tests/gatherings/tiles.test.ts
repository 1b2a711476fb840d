import { expect, it } from 'vitest'
import { MAX_TILES, shortName, tilesOf } from '@/officer/gatherings/units/tiles'
import type { UnitSeats } from '@/shared/api/schema'

const unit = (
  node: string,
  kind: UnitSeats['kind'],
  above: string | undefined,
  expected: number,
): UnitSeats => ({
  node,
  name: node,
  kind,
  above,
  seats: { expected, present: 0, excused: 0, inside: 0 },
  revision: 0,
})
/** A committee with two people of its own, one branch, and a 党总支 with this many branches of ten. */
const committee = (branches: number) => [
  unit('top', 'committee', undefined, 12 + 10 * branches),
  unit('alone', 'branch', 'top', 10),
  unit('group', 'group', 'alone', 4),
  unit('general', 'generalBranch', 'top', 10 * branches),
  ...Array.from({ length: branches }, (_, n) => unit(`b${n}`, 'branch', 'general', 10)),
]

it('shows every branch while they fit, and everybody in exactly one tile', () => {
  const tiles = tilesOf(committee(58), 'top')
  expect(tiles).toHaveLength(MAX_TILES)
  expect(tiles.slice(0, 3)).toMatchObject([
    { node: 'top', expected: 2, isRest: true },
    { node: 'alone', expected: 10, isRest: false },
    { node: 'b0' },
  ])
  expect(tiles.reduce((sum, it) => sum + it.expected, 0)).toBe(592)
})

it('goes by level beyond that, and a level opens into its branches', () => {
  expect(tilesOf(committee(59), 'top')).toMatchObject([
    { node: 'top', expected: 2 },
    { node: 'alone', isLevel: false },
    { node: 'general', expected: 590, isLevel: true },
  ])
  expect(tilesOf(committee(59), 'general')).toHaveLength(59)
})

it('shortens a name without losing its number', () => {
  expect(['仓储党支部', '第2党支部', '华北配送中心仓储第12党支部'].map(shortName)).toEqual([
    '仓储',
    '第2支部',
    '华北配…储第12支部',
  ])
})
