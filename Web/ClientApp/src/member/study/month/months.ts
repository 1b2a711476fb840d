const BACK = 6

/** The month that runs in the hub's calendar and those before it, such as `2026-12`. */
export function monthsBack(now: number): string[] {
  const today = new Date(now + 8 * 3_600_000)
  return Array.from({ length: BACK + 1 }, (_, back) =>
    new Date(Date.UTC(today.getUTCFullYear(), today.getUTCMonth() - back, 1)).toISOString().slice(0, 7),
  )
}
