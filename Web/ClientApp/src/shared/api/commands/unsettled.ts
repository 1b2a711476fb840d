import { tabStorage } from '@/shared/storage'
import type { Command } from './command'

/** An id under which something may have been stored without the page hearing of it. */
export interface Unsettled {
  id: string
  /** What was sent under it since the page loaded. */
  versions: Command[]
  /** When it was first sent; 0 once another command has been stored. */
  at: number
  isFromEarlierLoad?: boolean
}

const KEY = 'hub.unsettled'

/** By place. An entry is taken out while it is on its way, so that two commands at once never share an id. */
const waiting = new Map<string, Unsettled>(
  (JSON.parse(tabStorage.getItem(KEY) ?? '[]') as [string, string, number][]).map(([place, id, at]) => [
    place,
    { id, at, versions: [], isFromEarlierLoad: true },
  ]),
)
const onTheirWay = new Map<Unsettled, string>()

/** Only ids outlast a reload, never what somebody typed. */
function keep(): void {
  const all = [...waiting, ...[...onTheirWay].map(([it, place]) => [place, it] as const)]
  if (all.length) tabStorage.setItem(KEY, JSON.stringify(all.map(([place, it]) => [place, it.id, it.at])))
  else tabStorage.removeItem(KEY)
}

/** The id that waits at this place, or else the given one. */
export function take(place: string, id: string): Unsettled {
  const it = waiting.get(place) ?? { id, at: Date.now(), versions: [] }
  waiting.delete(place)
  onTheirWay.set(it, place)
  keep()
  return it
}

/** Leaves the id to the next command at its place, if anything may be stored under it. */
export function giveBack(it: Unsettled): void {
  const place = onTheirWay.get(it)
  if (place && (it.versions.length || it.isFromEarlierLoad)) waiting.set(place, it)
  onTheirWay.delete(it)
  keep()
}

export function settle(it: Unsettled): void {
  for (const other of waiting.values()) other.at = 0
  onTheirWay.delete(it)
  keep()
}

export function forgetUnsettled(): void {
  waiting.clear()
  onTheirWay.clear()
  keep()
}
