import { watchEffect, type Ref } from 'vue'
import { isChat } from '@/shared/live/ids'
import type { RoomItem } from '@/shared/live/roomItem'
import { usePoints } from '@/shared/stores/points'

/**
 * The member's points, read once a row is shown that may have earned some. Thousands come into a room in one minute,
 * and most see no such row. A chat has none.
 */
export function useEarned(room: string, rows: Readonly<Ref<readonly RoomItem[]>>, me: string | undefined) {
  const points = usePoints()
  const earns = (it: RoomItem) => it.kind === 'closed' || (it.kind === 'message' && it.by === me)
  let asked = isChat(room)
  watchEffect(() => {
    if (asked || !rows.value.some(earns)) return
    asked = true
    points.load().catch(() => undefined)
  })
  return points
}
