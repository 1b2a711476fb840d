import { linkedRoom } from './entrance'

/** For each person who is expected: the crowd's own way in, and the time over which its other requests are spread. */
const EACH_MS = { rush: 6, spread: 24 }
const LEAST_MS = 3_000
/** A larger crowd has more nodes. */
const MAX_CROWD = 10_000

/** What waits, while a page that came by a link may be one of a crowd. */
let deferred = linkedRoom ? new Set<() => unknown>() : undefined

/** For a request that the way from a link to sound does not need. On any other page it is made at once. */
export function afterCrowd(ask: () => unknown): void {
  if (deferred) deferred.add(ask)
  else ask()
}

/** Ends the wait: the member has gone to another page, or is back in a room where a draft may lie. */
export function leaveCrowd(): void {
  const asks = deferred
  deferred = undefined
  asks?.forEach((ask) => ask())
}

/** All that waits goes together, and so shares a connection. */
export function seatedAmong(expected: number): void {
  const each = EACH_MS.rush + Math.random() * EACH_MS.spread
  if (deferred) setTimeout(leaveCrowd, LEAST_MS + Math.min(expected, MAX_CROWD) * each)
}
