import { onMounted, onScopeDispose, watch } from 'vue'
import { command } from '@/shared/live/command'
import type { RoomSession } from '@/shared/live/roomSession'
import { useEvent } from '@/shared/live/useEvent'
import { useLive } from '@/shared/stores/live'
import { lineEvents, type VoiceLine } from './line'
import { fromBase64, toBase64 } from '@/member/gatherings/sound/packets'
import { Watchdog } from './watchdog'

/** The hub stops sending at 16 KB unconfirmed. */
const CONFIRM_BYTES = 8 * 1024
/** Every tenth packet asks for an answer. With a second of them missing, the way to the hub is stalled. */
const ASK_EVERY = 10
const MAX_UNANSWERED = 5
const SPEAKING_MS = 1_000
/** Sound that came with the seat goes on for so long, while the decoder loads or the browser waits for a tap. */
const READY_WITHIN_MS = 5_000

/** Sound over the live connection, for a member who has a seat. */
export function useLiveLine(room: RoomSession, me: string): VoiceLine {
  const live = useLive()
  const { connection } = live
  const { on, emit } = lineEvents()
  let isOn = false
  const early = room.arrival?.takeSound()
  let unconfirmed = early?.bytes ?? 0
  let gettingReady = early && setTimeout(() => tune('silent'), READY_WITHIN_MS)
  onMounted(() => early && emit('microphones', early.open))
  // The first at random, or a whole room would confirm in the same instant.
  let confirmAt = CONFIRM_BYTES * Math.random()
  let sent = 0
  let unanswered = 0
  let sentAt = -Infinity
  const isSpeaking = (): boolean => performance.now() - sentAt < SPEAKING_MS
  const watchdog = new Watchdog(connection, {
    isNeeded: () => isOn || isSpeaking(),
    listeners: () => (isSpeaking() ? 1 : (room.log.counts?.inside ?? 1)),
    stalled: () => emit('lost'),
    recovered: seated,
  })

  function stopGettingReady(): void {
    clearTimeout(gettingReady)
    gettingReady = undefined
  }
  function tune(form: 'binary' | 'silent' | null) {
    stopGettingReady()
    unconfirmed = 0
    // After a failure the room is joined again, and then this is said again.
    connection.invoke('Listen', room.id, form).catch(() => undefined)
  }
  function seated() {
    tune(isOn ? 'binary' : 'silent')
    emit('back')
  }
  room.onSeated.add(seated)
  onScopeDispose(() => {
    watchdog.stop()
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
    // A speaker needs the way to the hub as well, which only an answer proves.
    if (!isSpeaking()) watchdog.feed()
    if ((unconfirmed += packets.length) < confirmAt) return
    connection.send('Heard', unconfirmed)
    unconfirmed = 0
    confirmAt = CONFIRM_BYTES
  })

  return {
    on,
    isOwn: (microphone) => microphone.member === me,
    listen(wanted) {
      isOn = wanted
      if (!gettingReady) tune(wanted ? 'binary' : 'silent')
      else if (wanted) stopGettingReady()
    },
    open: async (tap, resume) => (await command(connection, 'OpenMicrophone', room.id, tap, resume)).seq!,
    close: (number) => command(connection, 'CloseMicrophone', room.id, number),
    send(packet) {
      sentAt = performance.now()
      if (unanswered >= MAX_UNANSWERED) return
      if (++sent % ASK_EVERY) return connection.send('Sound', toBase64(packet))
      unanswered++
      const answered = () => {
        unanswered--
        watchdog.feed()
      }
      connection.invoke('Sound', toBase64(packet)).then(answered, answered)
    },
  }
}
