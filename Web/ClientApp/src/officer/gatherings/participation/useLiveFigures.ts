import { onBeforeUnmount, shallowReactive, watch } from 'vue'
import { isTransient } from '@/shared/api/refusal'
import type { ParticipationLive } from '@/shared/api/schema'
import type { Ack } from '@/shared/api/wire'
import { useEvent } from '@/shared/live/useEvent'
import { useLive } from '@/shared/stores/live'

const RETRY_MS = 3_000

/** What the hub last pushed about each of the organisations. It is empty while there is no connection. */
export function useLiveFigures(nodes: () => readonly string[]): ReadonlyMap<string, ParticipationLive> {
  const live = useLive()
  const figures = shallowReactive(new Map<string, ParticipationLive>())
  const watched = new Set<string>()
  const retries = new Map<string, ReturnType<typeof setTimeout>>()

  async function start(node: string): Promise<void> {
    clearTimeout(retries.get(node))
    const hasFailed = await live.connection.invoke<Ack>('WatchParticipation', node, true).then(
      ({ refusal }) => !!refusal && isTransient(refusal),
      () => true,
    )
    // Without a connection, the next one starts all watches.
    if (hasFailed && watched.has(node) && live.status === 'live')
      retries.set(
        node,
        setTimeout(() => void start(node), RETRY_MS),
      )
  }

  function stop(node: string): void {
    clearTimeout(retries.get(node))
    watched.delete(node)
    figures.delete(node)
    live.connection.invoke('WatchParticipation', node, false).catch(() => undefined)
  }

  useEvent('participation', (it) => watched.has(it.own.node) && figures.set(it.own.node, it))
  const offUp = live.connection.onUp(() => watched.forEach((it) => void start(it)))
  watch(
    () => live.status,
    (status) => status !== 'live' && figures.clear(),
    { flush: 'sync' },
  )
  watch(
    nodes,
    (ids) => {
      for (const id of watched) if (!ids.includes(id)) stop(id)
      for (const id of ids.filter((it) => !watched.has(it))) {
        watched.add(id)
        void start(id)
      }
    },
    { immediate: true },
  )
  // Before the next screen begins to watch, which may be the same organisation.
  onBeforeUnmount(() => {
    offUp()
    watched.forEach(stop)
  })
  return figures
}
