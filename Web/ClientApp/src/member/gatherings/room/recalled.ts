import { shallowReactive, shallowRef } from 'vue'
import type { RoomMessage } from '@/shared/live/roomItem'
import type { RoomView } from './useRoom'

const RE_EDIT_MS = 5 * 60_000

/** The hub erases a recalled text, so 重新编辑 has it only in this tab's memory. */
const texts = shallowReactive(new Map<string, string>())
/** Hands a text to the composer of a room. */
export const reEditing = shallowRef<{ room: string; text: string; replyTo?: number }>()
/** The places whose composer is on the screen. */
export const composers = shallowReactive(new Set<string>())

export const recalledText = (room: string, seq: number) => texts.get(`${room}/${seq}`)

export function recall(room: RoomView, { seq, text }: RoomMessage): Promise<unknown> {
  const key = `${room.id}/${seq}`
  // Kept first: the recall may succeed although its answer is lost.
  texts.set(key, text)
  setTimeout(() => texts.delete(key), RE_EDIT_MS)
  return room.run('TakeBack', seq)
}
