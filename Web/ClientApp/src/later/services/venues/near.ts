import type { VenueList } from '@/shared/api/schema'

export interface Point {
  latitude: number
  longitude: number
}

const RADIAN = Math.PI / 180
const EARTH_METRES = 6_371_000

function metresBetween(a: Point, b: Point): number {
  const east = (b.longitude - a.longitude) * Math.cos(((a.latitude + b.latitude) / 2) * RADIAN)
  return Math.round(Math.hypot(east, b.latitude - a.latitude) * RADIAN * EARTH_METRES)
}

/** The list as rows. With the phone's position, the nearest stands first, and those that are closed last. */
export function rowsOf(list: Omit<VenueList, 'units'>, here?: Point) {
  const [centres, closed] = [new Set(list.centres), new Set(list.closed)]
  const rows = list.ids.map((id, nth) => ({
    id,
    name: list.names[nth]!,
    kind: centres.has(nth) ? 'centre' : 'station',
    closed: closed.has(nth),
    metres: here && metresBetween(here, { latitude: list.latitudes[nth]!, longitude: list.longitudes[nth]! }),
  }))
  return here ? rows.sort((a, b) => +a.closed - +b.closed || a.metres! - b.metres!) : rows
}
