import { onUnmounted, watch } from 'vue'
import { command } from '@/shared/live/command'
import type { RoomSession } from '@/shared/live/roomSession'
import { useEvent } from '@/shared/live/useEvent'
import { useLive } from '@/shared/stores/live'
import { lineEvents, type VoiceLine } from './line'
import { fromBase64, toBase64 } from '@/member/gatherings/sound/packets'

/** The hub stops sending at 16 KB unconfirmed. At random, or a whole room would confirm in the same instant. */
const nextConfirmation = () => 1024 * (1 + 8 * Math.random())
/** Every tenth packet asks for an answer. With a second of them missing, the way to the hub is stalled. */
const ASK_EVERY = 10
const MAX_UNANSWERED = 5

/** Sound over the live connection, for a member who has a seat. */
export function useLiveLine(room: RoomSession): VoiceLine {
  const live = useLive()
  const { connection } = live
  const { on, emit } = lineEvents()
  let isOn = false
  let unconfirmed = 0
  let confirmAt = nextConfirmation()
  let sent = 0
  let unanswered = 0

  function tune(form: 'binary' | 'silent' | null) {
    unconfirmed = 0
    // After a failure the room is joined again, and then this is said again.
    connection.invoke('Listen', room.id, form).catch(() => undefined)
  }
  function seated() {
    tune(isOn ? 'binary' : 'silent')
    emit('back')
  }
  room.onSeated.add(seated)
  onUnmounted(() => {
    room.onSeated.delete(seated)
    tune(null)
  })
  watch(
    () => live.status,
    (status) => status !== 'live' && emit('lost'),
  )

  useEvent('microphones', ({ g, open }) => g === room.id && emit('microphones', open))
  useEvent('sound', (data) => {
    const packets = typeof data === 'string' ? fromBase64(data) : new Uint8Array(data)
    emit('sound', packets)
    if ((unconfirmed += packets.length) < confirmAt) return
    connection.send('Heard', unconfirmed)
    unconfirmed = 0
    confirmAt = nextConfirmation()
  })

  return {
    on,
    listen: (wanted) => tune((isOn = wanted) ? 'binary' : 'silent'),
    open: async (tap, resume) => (await command(connection, 'OpenMicrophone', room.id, tap, resume)).seq!,
    close: (number) => command(connection, 'CloseMicrophone', room.id, number),
    send(packet) {
      if (unanswered >= MAX_UNANSWERED) return
      if (++sent % ASK_EVERY) return connection.send('Sound', toBase64(packet))
      unanswered++
      const answered = () => unanswered--
      connection.invoke('Sound', toBase64(packet)).then(answered, answered)
    },
  }
}
