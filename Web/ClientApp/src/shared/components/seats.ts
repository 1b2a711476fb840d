/** How a gathering is drawn: one seat for each person, in half circles around the speaker. */

export type Seat = 'here' | 'coming' | 'empty' | 'excused' | 'you-here' | 'you-kept'

export interface Hall {
  expected: number
  /** Who is in the room; left out before it opens. */
  here?: number
  excused?: number
  /** Who said they will come and is not here yet. */
  coming?: number
  /** Where your own seat is: taken, or kept for you. */
  you?: 'here' | 'kept'
}

/** Up to so many people have a seat each. */
export const MAX_SEATS = 120
/** The front row's radius where the last row's is 1: between them and the speaker stands the figure. */
const FRONT = 0.48
const WIDEST_STEP = 0.5

/** How many people one seat stands for: 1 up to 120 people, then 2, 5, 10, 20 … */
export function peopleASeat(people: number): number {
  for (let ten = 1; ; ten *= 10)
    for (const unit of [ten, 2 * ten, 5 * ten]) if (people <= MAX_SEATS * unit) return unit
}

/** What stands on each seat, from the front: a seat's place never says whose it is. */
export function seatsOf({ expected, here = 0, excused = 0, coming = 0, you }: Hall): Seat[] {
  const people = Math.max(expected, here + excused)
  const unit = peopleASeat(people)
  const seats: Seat[] = []
  const fill = (seat: Seat, upTo: number) => {
    while (seats.length < Math.round(upTo / unit)) seats.push(seat)
  }
  fill('here', here)
  fill('coming', Math.min(here + coming, people - excused))
  fill('empty', people - excused)
  fill('excused', people)
  if (you) {
    const free = seats.findIndex((it) => it !== 'here')
    seats.splice(you === 'kept' && free > 0 ? free : 0, 1)
    seats.unshift(`you-${you}`)
  }
  return seats
}

export interface Places {
  /** How far two seats are apart at least. */
  apart: number
  at: [x: number, y: number][]
}

/** Where the seats are, from the front row's middle outwards; the speaker is at 0, 0 and the last row 1 away. */
export function placesOf(seats: number): Places {
  let apart = 0
  let rows: number[] = []
  for (let count = 1; count <= Math.min(seats, 9); count++) {
    const tried = Array.from({ length: count }, (_, row) =>
      count === 1 ? 1 : FRONT + ((1 - FRONT) * row) / (count - 1),
    )
    const beside = (Math.PI * tried.reduce((sum, it) => sum + it)) / Math.max(1, seats - count)
    const gap = Math.min(beside, count === 1 ? WIDEST_STEP : (1 - FRONT) / (count - 1))
    if (gap > apart) [apart, rows] = [gap, tried]
  }
  const whole = rows.reduce((sum, it) => sum + it, 0)
  let passed = 0
  let placed = 0
  const at = rows.flatMap((radius) => {
    const inRow = Math.round((seats * (passed += radius)) / whole) - placed
    placed += inRow
    const step = Math.min(Math.PI / (inRow - 1 || 1), WIDEST_STEP / radius)
    return Array.from({ length: inRow }, (_, seat) => (seat - (inRow - 1) / 2) * step)
      .sort((a, b) => Math.abs(a) - Math.abs(b))
      .map((angle): [number, number] => [radius * Math.sin(angle), -radius * Math.cos(angle)])
  })
  return { apart, at }
}
