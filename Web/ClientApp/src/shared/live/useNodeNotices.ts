import { onBeforeUnmount, onUnmounted, watch } from 'vue'
import { useNotice } from '@/shared/live/useNotice'
import { useLive } from '@/shared/stores/live'

/** Reads again when something of these kinds changes at one of the nodes, as long as the screen is open. */
export function useNodeNotices(
  nodes: () => readonly string[],
  kinds: readonly string[],
  read: () => void,
  /** Called once a watch is in place. Changes before that sent no notice. */
  watching?: () => void,
): void {
  const live = useLive()
  let watched: readonly string[] = []
  const tell = (ids: readonly string[], on: boolean) =>
    ids.forEach(
      (id) =>
        void live.connection
          .invoke('WatchBranch', id, on)
          .then(on ? watching : undefined)
          .catch(() => undefined),
    )

  useNotice(kinds, read)
  // A new connection knows of no watch.
  onUnmounted(live.connection.onUp(() => tell(watched, true)))
  watch(
    nodes,
    (ids) => {
      tell(
        watched.filter((id) => !ids.includes(id)),
        false,
      )
      tell(
        ids.filter((id) => !watched.includes(id)),
        true,
      )
      watched = [...ids]
    },
    { immediate: true },
  )
  // Before the next screen begins to watch, which may be the same node.
  onBeforeUnmount(() => tell(watched, false))
}
