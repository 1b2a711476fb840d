import { computed, ref, watch } from 'vue'
import { groupPlace, hallOf } from '@/shared/live/ids'
import { useLive } from '@/shared/stores/live'
import { useOwn } from '@/shared/stores/own'
import type { RoomView } from './useRoom'

const RETRY_MS = 1_500

/** The member's discussion group while the hall is split. The chair and observers have none. */
export function useOwnGroup({ id, proceedings, seat }: RoomView) {
  const [live, own] = [useLive(), useOwn()]
  const round = computed(() => proceedings.value.split?.round)
  const found = ref<{ round: number; group?: string }>()
  const tries = ref(0)

  watch(
    [round, seat, tries],
    async ([asked], _, onCleanup) => {
      if (!asked) return
      let isCurrent = true
      onCleanup(() => (isCurrent = false))
      const answer = await live.connection
        .invoke<{ ok: boolean; group?: string }>('FindGroup', id)
        .catch(() => undefined)
      if (isCurrent && answer?.ok) found.value = { round: asked, group: answer.group }
      else setTimeout(() => isCurrent && tries.value++, RETRY_MS)
    },
    { immediate: true },
  )

  return {
    group: computed(() => (found.value?.round === round.value ? found.value?.group : undefined)),
    /** Words for a group may have been left over when it ended. */
    mayHaveUnsent: computed(
      () =>
        !!found.value ||
        live.outgoing.some((it) => hallOf(it.gathering) === id) ||
        !!own.state?.drafts.some((it) => it.place.startsWith(groupPlace(id))),
    ),
  }
}
