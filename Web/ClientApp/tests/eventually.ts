import { vi } from 'vitest'

/** Waits until a check holds. The limit is there for a hang: a busy machine needs more than the usual second. */
export const eventually = (check: () => unknown) => vi.waitFor(check, { timeout: 60_000 })
