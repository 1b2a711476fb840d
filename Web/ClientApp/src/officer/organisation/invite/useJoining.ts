import { onUnmounted } from 'vue'
import { useNotice } from '@/shared/live/useNotice'
import { useGet } from '@/shared/reading/useGet'

/** When a whole group chat answers at once, one reading serves many. */
const GATHER_MS = 500

/** How far an organisation has got, read again as people join or ask. */
export function useJoining(node: () => string) {
  const loaded = useGet('/api/nodes/{id}/joining', () => ({ id: node() }))
  let timer: ReturnType<typeof setTimeout> | undefined
  useNotice(['invitations'], () => {
    timer ??= setTimeout(() => {
      timer = undefined
      void loaded.load()
    }, GATHER_MS)
  })
  onUnmounted(() => clearTimeout(timer))
  return loaded
}
