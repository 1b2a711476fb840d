import { computed, onScopeDispose, ref, shallowRef, watch, type Ref } from 'vue'
import type { UnitSeats } from '@/shared/api/schema'
import type { Seat } from '@/shared/api/wire'
import { useEvent } from '@/shared/live/useEvent'
import { useLive } from '@/shared/stores/live'
import { useSession } from '@/shared/stores/session'

/** A running gathering's seats by organisation, as far as the hub shows them to this officer. They are pushed. */
export function useUnits(id: string, seat: Readonly<Ref<Seat | undefined>>, isWanted: () => boolean) {
  const { connection } = useLive()
  const session = useSession()
  const all = shallowRef<UnitSeats[]>([])
  const ownNodes = shallowRef<string[]>([])
  /** Undefined until the hub has said so. */
  const arriving = ref<boolean>()
  let isWatching = false

  useEvent('units', (event) => {
    if (event.g !== id) return
    const changed = new Map(event.units.map((it) => [it.node, it]))
    all.value = event.whole ? event.units : all.value.map((it) => changed.get(it.node) ?? it)
    ownNodes.value = event.own
    arriving.value = event.arriving
  })
  // A watch belongs to one seat, and one that was refused may be allowed with a new post.
  watch(
    [seat, isWanted, () => JSON.stringify(session.offices)],
    async () => {
      if (!seat.value || !isWanted()) return
      isWatching = true
      const answer = await connection
        .invoke<{ refusal?: unknown }>('WatchUnits', id, true)
        .catch(() => undefined)
      // Without a watch nobody would ever say that the crowd has arrived.
      if (!answer || answer.refusal) arriving.value = false
    },
    { immediate: true },
  )
  onScopeDispose(() => isWatching && void connection.invoke('WatchUnits', id, false).catch(() => undefined))

  return {
    all,
    own: computed(() => all.value.filter((it) => ownNodes.value.includes(it.node))),
    isArriving: computed(() => isWanted() && !!arriving.value),
    offersReminder: computed(() => !isWanted() || arriving.value === false),
  }
}
export type UnitsView = ReturnType<typeof useUnits>
