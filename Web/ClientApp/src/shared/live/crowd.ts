import { linkedRoom } from './entrance'

/** For each person who is expected: the crowd's own way in, and the time over which its other requests are spread. */
const EACH_MS = { rush: 6, spread: 24 }
const MIN_MS = 3_000
/** A larger crowd has more nodes. */
const MAX_CROWD = 10_000
/** From this width on, the officers' places stand beside a room. */
const RAIL_PX = 768

type Ask = () => unknown

/** What waits, while a page that came by a link may be one of a crowd. */
let deferred = linkedRoom ? new Set<Ask>() : undefined
/** What waits until a phone that came by a link shows another page. */
let unseen = linkedRoom && innerWidth < RAIL_PX ? new Set<Ask>() : undefined

/** For a request that the way from a link to sound does not need. On any other page it is made at once. */
export function afterCrowd(ask: Ask): void {
  if (deferred) deferred.add(ask)
  else ask()
}

/** For a request whose answer a phone does not show in a room. */
export function afterRoom(ask: Ask): void {
  if (unseen) unseen.add(ask)
  else afterCrowd(ask)
}

/** Ends the wait for the crowd: the member is back in a room where a draft may lie. */
export function leaveCrowd(): void {
  const asks = deferred
  deferred = undefined
  asks?.forEach((ask) => ask())
}

/** Ends every wait: the member has gone to another page. */
export function leaveRoom(): void {
  unseen?.forEach(afterCrowd)
  unseen = undefined
  leaveCrowd()
}

// What a browser needs to put Hub on the home screen (`scripts/roomPage.ts`).
afterCrowd(() => document.head.append(document.querySelector<HTMLTemplateElement>('#install')?.content ?? ''))

// A phone that is turned may show the rail.
if (unseen) addEventListener('resize', () => innerWidth < RAIL_PX || leaveRoom())

/** Together, the requests would open a connection each, and could hold all the threads that also pass on the sound. */
async function askInTurn(): Promise<void> {
  // The wait ends even if one of them hangs or fails.
  setTimeout(leaveCrowd, MIN_MS)
  for (const ask of deferred ?? []) if (deferred?.delete(ask)) await ask()
}

export function seatedAmong(expected: number): void {
  const each = EACH_MS.rush + Math.random() * EACH_MS.spread
  setTimeout(askInTurn, MIN_MS + Math.min(expected, MAX_CROWD) * each)
}
