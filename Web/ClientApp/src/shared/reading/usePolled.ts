import { onMounted, onUnmounted } from 'vue'
import { isLasting } from '@/shared/api/refusal'
import { useReader } from '@/shared/reading/useReader'

const EVERY_MS = 500
/** After this long, a request that hangs no longer holds up the next. */
const PATIENCE_MS = 5_000

/** Asks twice a second, for a page without the live connection. A wall does, so that it never receives what is said in the room. */
export function usePolled<T>(read: () => Promise<T>, rests = () => false, key?: () => unknown) {
  let askedAt = 0
  let timer: ReturnType<typeof setInterval>
  const loaded = useReader(
    () => {
      askedAt = Date.now()
      return read().finally(() => (askedAt = 0))
    },
    { key, isLive: true },
  )
  onMounted(
    () =>
      (timer = setInterval(() => Date.now() - askedAt > PATIENCE_MS && !rests() && loaded.load(), EVERY_MS)),
  )
  onUnmounted(() => clearInterval(timer))
  return { ...loaded, refusal: loaded.failure }
}

/** For somebody who comes by a code or a link. A hidden page asks nothing, and neither does one whose code has ended. */
export function usePolledByCode<T>(read: () => Promise<T>, code?: () => string) {
  const rests = (): boolean => document.hidden || (!!loaded.refusal.value && isLasting(loaded.refusal.value))
  const loaded = usePolled(read, rests, code)
  return loaded
}
