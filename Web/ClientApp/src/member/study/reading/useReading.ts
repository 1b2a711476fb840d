import { onUnmounted, type Ref } from 'vue'
import { useLive } from '@/shared/stores/live'

const EVERY = 15_000
/** After so long without a touch nobody is counted as reading. */
const TOUCHED = 90_000

/** Says every 15 seconds that somebody reads or listens. How long that was the hub knows by its own clock. */
export function useReading(id: string, heard: Ref<boolean>) {
  const live = useLive()
  let touched = Date.now()
  const touch = () => (touched = Date.now())
  const beat = () => {
    const seen = document.visibilityState === 'visible' && Date.now() - touched <= TOUCHED
    if (heard.value || seen) void live.connection.invoke('Reading', id, heard.value).catch(() => undefined)
  }
  const signs = ['scroll', 'pointerdown', 'keydown'] as const
  signs.forEach((sign) => window.addEventListener(sign, touch, { passive: true }))
  const timer = setInterval(beat, EVERY)
  beat()
  onUnmounted(() => {
    beat()
    clearInterval(timer)
    signs.forEach((sign) => window.removeEventListener(sign, touch))
  })
}
