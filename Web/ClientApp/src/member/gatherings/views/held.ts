import type { RoomMessage } from '@/shared/live/roomItem'
import type { RoomLog } from '@/shared/live/roomLog'

/** Every message that this page holds, in the stream or beside it, oldest first. */
export const heldMessages = (log: RoomLog, fits: (it: RoomMessage) => unknown = () => true): RoomMessage[] =>
  [...log.aside.values(), ...log.items.filter((it) => it.kind === 'message')]
    .filter(fits)
    .sort((a, b) => a.seq - b.seq)
