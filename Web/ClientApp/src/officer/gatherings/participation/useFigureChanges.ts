import { onScopeDispose, watch } from 'vue'
import type { ParticipationLive } from '@/shared/api/schema'
import { serverNow } from '@/shared/live/clock'

/** When many meetings end together, a page reads no more often than this. */
export const PAUSE_MS = 3_000

/** Calls `read` whenever the stored figures of the organisation may differ from those that the page has read. */
export function useFigureChanges(
  node: () => string,
  live: () => ParticipationLive | undefined,
  read: () => unknown,
): void {
  /** By this device's clock, as the server's is not known before the connection is up. */
  let openedAt = Date.now()
  let hasHeard = false
  let isDue = false
  let pause: ReturnType<typeof setTimeout> | undefined

  function readSoon(): void {
    isDue = !!pause
    if (pause) return
    read()
    pause = setTimeout(() => {
      pause = undefined
      if (isDue) readSoon()
    }, PAUSE_MS)
  }

  watch([node, live], ([id, now], [idBefore, before]) => {
    if (id !== idBefore) [openedAt, hasHeard] = [Date.now(), false]
    if (!now) return
    const hasChanged = hasHeard
      ? // Nothing was pushed while the connection was down.
        !before || now.figuresChangedAt !== before.figuresChangedAt
      : // The figures may have changed between the first read and the first event.
        serverNow() - (now.figuresChangedAt ?? 0) < Date.now() - openedAt + PAUSE_MS
    hasHeard = true
    if (hasChanged) readSoon()
  })
  onScopeDispose(() => clearTimeout(pause))
}
