import { watch } from 'vue'

/** Keeps the screen from locking while `wanted`. Old browsers, plain HTTP and a low battery refuse that. */
export function useScreenOn(wanted: () => boolean): void {
  watch(
    wanted,
    (on, _, onCleanup) => {
      if (!on || !('wakeLock' in navigator)) return
      let lock: Promise<WakeLockSentinel | undefined> | undefined
      // The browser lets go whenever the page is hidden.
      function hold(): void {
        if (!document.hidden) lock = navigator.wakeLock.request('screen').catch(() => undefined)
      }
      hold()
      document.addEventListener('visibilitychange', hold)
      onCleanup(() => {
        document.removeEventListener('visibilitychange', hold)
        void lock?.then((held) => held?.release())
      })
    },
    { immediate: true },
  )
}
