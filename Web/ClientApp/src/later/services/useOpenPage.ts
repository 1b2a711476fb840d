import { onUnmounted } from 'vue'
import { useNotice } from '@/shared/live/useNotice'
import { useLive } from '@/shared/stores/live'

/** The next page is set up before the last one is gone. */
let open = 0

/** Reads again when anybody changes something of these kinds (of that id, where given), one reading at a time. */
export function useOpenPage(kinds: readonly string[], read: () => Promise<unknown>, id?: () => string): void {
  const { connection } = useLive()
  let [reading, again] = [false, false]
  async function reread() {
    again = true
    if (reading) return
    reading = true
    while (again) {
      again = false
      await read().catch(() => undefined)
    }
    reading = false
  }
  // What changed before the watch was in place sent no notice.
  const watch = () => void connection.invoke('WatchPages', true).then(reread, () => undefined)

  open++
  watch()
  useNotice(kinds, reread, id)
  onUnmounted(connection.onUp(watch))
  onUnmounted(() => --open || connection.invoke('WatchPages', false).catch(() => undefined))
}
