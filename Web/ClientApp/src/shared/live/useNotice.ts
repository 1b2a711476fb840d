import { onUnmounted } from 'vue'
import { useLive } from '@/shared/stores/live'

/** Calls `read` when the hub says that one of these kinds has changed (of that id, where given), and after a reconnect. */
export function useNotice(kinds: readonly string[], read: () => void, id?: () => string): void {
  const live = useLive()
  onUnmounted(
    live.connection.on('notice', (notice) => {
      if (kinds.includes(notice.kind) && (!id || id() === notice.id)) read()
    }),
  )
  onUnmounted(live.connection.onUp(read))
}

const SOCKET_WAIT_MS = 2_000

/** Like `useNotice`, and does the first read too: once, when the socket is open, or without the socket if that takes long. */
export function useLiveRead(kinds: readonly string[], read: () => void): void {
  const timer = setTimeout(read, SOCKET_WAIT_MS)
  onUnmounted(() => clearTimeout(timer))
  useNotice(kinds, () => {
    clearTimeout(timer)
    read()
  })
}
