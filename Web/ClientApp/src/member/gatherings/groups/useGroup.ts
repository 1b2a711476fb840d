import { computed, ref, watch, type ComputedRef } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import type { GroupFound } from '@/shared/api/wire'
import { useEvent } from '@/shared/live/useEvent'
import { useLive } from '@/shared/stores/live'

const RETRY_MS = 1_500

/** The group that the member is in while the hall is split. The chair and observers have none, unless they visit one. */
export function useGroup(hall: RoomView): ComputedRef<string | undefined> {
  const { id, proceedings, seat, ownGroup, visitedGroup } = hall
  const { connection } = useLive()
  const round = computed(() => proceedings.value.split?.round)
  const tries = ref(0)

  watch(round, (_, __, onCleanup) => onCleanup(() => (ownGroup.value = visitedGroup.value = undefined)), {
    immediate: true,
  })
  // A move renews the seat in the hall. If that word is lost, the old group's taking its seat away tells the same.
  useEvent('notice', (notice) => notice.kind === 'chat' && notice.id === ownGroup.value && tries.value++)
  watch(
    [round, seat, tries],
    async ([asked], _, onCleanup) => {
      if (!asked) return
      let isCurrent = true
      onCleanup(() => (isCurrent = false))
      const answer = await connection.invoke<GroupFound>('FindGroup', id).catch(() => undefined)
      if (!isCurrent || !answer?.ok) return void setTimeout(() => isCurrent && tries.value++, RETRY_MS)
      // An officer who has gone from the console to their own group is moved there too.
      if (ownGroup.value && visitedGroup.value === ownGroup.value) visitedGroup.value = answer.group
      ownGroup.value = answer.group
    },
    { immediate: true },
  )
  return computed(() => visitedGroup.value ?? ownGroup.value)
}
