import { computed, onUnmounted, shallowRef, watch } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import type { UnreadChat } from '@/shared/api/schema'
import { useRead } from '@/shared/live/useRead'
import { useUnread } from '@/shared/stores/unread'

const FOLLOW_MS = 3_000

/**
 * A chat is read as far as it has been on the screen, on all of the member's devices. The mark is stored on arriving and on
 * leaving, not for each message. `missed` is what was unread on arriving; the list tells `see` how far it has come.
 */
export function useReadMark(room: RoomView) {
  const unread = useUnread()
  const readInbox = useRead(room.id)
  const { log } = room.session
  const missed = shallowRef<UnreadChat>()
  const messagesAfter = (seq: number) =>
    log.items.filter((it) => it.kind === 'message').filter((it) => it.seq > seq)
  const last = computed(() => (void room.version.value, log.last))
  let hasArrived = false
  let isFirstMark = true
  let isStored = true
  let shown = 0
  let timer: ReturnType<typeof setTimeout> | undefined

  function send(following: boolean): void {
    clearTimeout(timer)
    timer = undefined
    isStored = !following
    void unread.sendMark(room.id, following)
  }

  function arrive(): void {
    const chat = unread.of(room.id)
    if (hasArrived || !chat || document.hidden || room.phase.value !== 'live') return
    hasArrived = isFirstMark = true
    const fresh = messagesAfter(Math.max(shown, chat.read))
    if (chat.count || fresh.some((it) => it.by !== room.me)) missed.value = chat
    else see(log.last)
    isFirstMark = !!missed.value
  }

  function see(seq: number): void {
    const chat = unread.of(room.id)
    if (!hasArrived || !chat || seq <= shown) return
    const fresh = messagesAfter(Math.max(shown, chat.read)).filter((it) => it.seq <= seq)
    if (shown && fresh.some((it) => it.toAll === 'notified' || it.until)) readInbox()
    unread.markHere(room.id, (shown = seq))
    if (!fresh.length) return
    isStored = false
    if (isFirstMark) send(false)
    else timer ??= setTimeout(() => send(true), FOLLOW_MS)
    isFirstMark = false
  }

  function leave(): void {
    hasArrived = false
    if (!isStored) send(false)
  }

  const turn = () => (document.hidden ? leave() : arrive())
  watch([last, room.phase, () => !!unread.of(room.id)], arrive, { immediate: true })
  document.addEventListener('visibilitychange', turn)
  onUnmounted(() => {
    document.removeEventListener('visibilitychange', turn)
    leave()
  })
  return { missed, see }
}
