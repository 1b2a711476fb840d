import { onMounted, onUnmounted } from 'vue'
import type { Brief, Counts, Hello } from '@/shared/api/wire'
import { useLive } from '@/shared/stores/live'

/** The larger the gathering, the more pages ask, and the less often each does. */
const PAUSE_MS = { least: 2_000, each: 5, most: 60_000 }

/**
 * Follows the figures of a gathering from outside its room, where no frames arrive. The answer to Hello has them, and costs the
 * hub one read a second however many ask.
 */
export function useSeated(brief: () => Brief, changed: (counts: Counts) => void): void {
  const { connection } = useLive()
  let timer: ReturnType<typeof setTimeout> | undefined
  let gone = false

  async function look() {
    const { live } = await connection.invoke<Hello>('Hello', {})
    const counts = live.find((it) => it.id === brief().id)?.counts
    // A node on which nobody is in the room knows who has come, but not who is still there.
    if (counts && !gone && (counts.inside || !counts.present)) changed(counts)
  }
  function later() {
    if (gone) return
    const pause = Math.min(PAUSE_MS.most, Math.max(PAUSE_MS.least, brief().counts.expected * PAUSE_MS.each))
    timer = setTimeout(
      async () => {
        if (document.visibilityState !== 'hidden') await look().catch(() => undefined)
        later()
      },
      pause * (0.5 + Math.random()),
    )
  }
  onMounted(later)
  onUnmounted(() => {
    gone = true
    clearTimeout(timer)
  })
}
