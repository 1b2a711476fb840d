const FIRST_MS = 500
const LONGEST_MS = 30_000
/** For about two minutes, in which most hubs are back, nobody waits longer than this. */
const [EAGER_ATTEMPTS, EAGER_MS] = [49, 3_000]

/**
 * How long to wait before the next attempt. Full jitter: after a restart every client comes back at a moment of
 * its own instead of all at once. What the hub asked for (`bye.returnAfterMs`) goes before our own figure.
 */
export function backoff(attempt: number, asked: number | undefined, random: () => number): number {
  if (asked !== undefined) return asked
  const ceiling = Math.min(attempt > EAGER_ATTEMPTS ? LONGEST_MS : EAGER_MS, FIRST_MS * 2 ** attempt)
  return Math.round(ceiling / 2 + (random() * ceiling) / 2)
}
