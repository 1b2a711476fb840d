import { onMounted, onUnmounted } from 'vue'
import { useLoaded } from '@/shared/pages/useLoaded'

const EVERY_MS = 500
/** After this long, a request that hangs no longer holds up the next. */
const PATIENCE_MS = 5_000

/** A wall asks twice a second instead of joining the room, so it never receives what is said there. */
export function usePolled<T>(read: () => Promise<T>) {
  let askedAt = 0
  let timer: ReturnType<typeof setInterval>
  const loaded = useLoaded(() => {
    askedAt = Date.now()
    return read().finally(() => (askedAt = 0))
  })
  onMounted(() => (timer = setInterval(() => Date.now() - askedAt > PATIENCE_MS && loaded.load(), EVERY_MS)))
  onUnmounted(() => clearInterval(timer))
  return loaded
}
