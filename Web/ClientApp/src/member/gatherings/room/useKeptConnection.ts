import { watch } from 'vue'

/** The hub closes a connection that has been idle for 12 s. */
const EVERY_MS = 8_000

/**
 * Keeps the page's HTTPS connection open while `wanted`. An iPhone does not resume a TLS session, so the hub would take
 * its next handshake for a newcomer's, and the chair's command would wait behind the whole crowd.
 */
export function useKeptConnection(wanted: () => boolean): void {
  watch(
    wanted,
    (on, _, onCleanup) => {
      if (!on || location.protocol !== 'https:') return
      const timer = setInterval(() => {
        if (!document.hidden) fetch('/health/live', { cache: 'no-store' }).catch(() => undefined)
      }, EVERY_MS)
      onCleanup(() => clearInterval(timer))
    },
    { immediate: true },
  )
}
