import { computed, ref, watch } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { deviceStorage } from '@/shared/storage'

/** How many replies and mentions have come since 与我有关 was last looked at on this device. */
export function useCalls(room: RoomView) {
  // One key for each member: only the latest room matters.
  const key = `hub.called.${room.me}`
  const [storedRoom, storedSeq] = deviceStorage.getItem(key)?.split('/') ?? []
  const seen = ref(storedRoom === room.id ? Number(storedSeq) : 0)
  const unseen = () => [...room.session.log.called].filter((seq) => seq > seen.value)
  const count = computed(() => (void room.version.value, unseen().length))

  watch([count, room.view], () => {
    if (room.view.value !== 'mine' || !count.value) return
    seen.value = Math.max(...unseen())
    deviceStorage.setItem(key, `${room.id}/${seen.value}`)
  })
  return count
}
