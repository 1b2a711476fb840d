import { onUnmounted, ref, shallowRef, watch } from 'vue'
import type { Microphone } from '@/shared/api/schema'
import { claimAudio, wakeAudio } from '@/shared/live/audio'
import { loadDecoders, type Decoder } from '@/member/gatherings/sound/codec'
import { needsEchoPath, playThroughPeer } from './echoPath'
import type { VoiceLine } from './line'
import { readPackets } from '@/member/gatherings/sound/packets'
import { Player } from './player'

/** Sound that was turned off stays off on the way into a group and back. */
const chosen = new Map<string, boolean>()
/** The next room begins to listen before the last one has let go of the page's audio. */
let listeners = 0

interface ListeningOptions {
  gathering?: string
  startsOn: boolean
  /** Whether this page plays that microphone. */
  plays: (microphone: Microphone) => boolean
  /** The page's own microphone, while it is open. */
  track?: () => MediaStreamTrack | undefined
}

/** Plays a room's open microphones for as long as the component lives. Nothing is downloaded while nothing can be played. */
export function useListening(line: VoiceLine, { gathering = '', startsOn, plays, track }: ListeningOptions) {
  const context = wakeAudio()
  const output = context.createGain()
  output.connect(context.destination)
  const players = new Map<number, Player>()
  const open = shallowRef<Microphone[]>([])
  const isOn = ref(chosen.get(gathering) ?? startsOn)
  watch(isOn, (on) => chosen.set(gathering, on))
  listeners++
  /** False until the browser lets the page play, which may take a tap. */
  const isAwake = ref(context.state === 'running')
  const hasFailed = ref(false)
  const makeDecoder = shallowRef<() => Decoder>()
  const isListening = () => isOn.value && isAwake.value && !!makeDecoder.value

  function keepPlayers(kept: Microphone[]) {
    for (const [number, player] of players) {
      if (kept.some((it) => it.number === number)) continue
      player.close()
      players.delete(number)
    }
  }
  line.on('microphones', (all) => keepPlayers((open.value = all)))
  line.on('lost', () => keepPlayers((open.value = [])))
  line.on('sound', (bytes) => {
    for (const packet of isListening() ? readPackets(bytes) : []) {
      const microphone = open.value.find((it) => it.number === packet.microphone)
      if (!microphone || !plays(microphone)) continue
      if (!players.has(microphone.number))
        players.set(microphone.number, new Player(context, output, makeDecoder.value!()))
      players.get(microphone.number)!.take(packet)
    }
  })

  async function turn(on: boolean) {
    isOn.value = on
    hasFailed.value = false
    if (!on) return
    wakeAudio()
    try {
      makeDecoder.value ??= await loadDecoders()
    } catch {
      hasFailed.value = true
      isOn.value = false
    }
  }
  void turn(isOn.value)
  watch(
    isListening,
    (listens) => {
      keepPlayers([])
      line.listen(listens)
    },
    { immediate: true },
  )

  watch(
    () => track?.(),
    (own, _, onCleanup) => own && needsEchoPath(own) && onCleanup(playThroughPeer(output, context)),
  )
  onUnmounted(claimAudio('playback'))

  const wake = () => context.state !== 'running' && wakeAudio()
  context.onstatechange = () => (isAwake.value = context.state === 'running')
  document.addEventListener('click', wake)
  document.addEventListener('visibilitychange', wake)
  onUnmounted(() => {
    document.removeEventListener('click', wake)
    document.removeEventListener('visibilitychange', wake)
    keepPlayers([])
    output.disconnect()
    if (--listeners === 0) context.suspend().catch(() => undefined)
  })

  return { open, isOn, isAwake, hasFailed, turn }
}
export type Listening = ReturnType<typeof useListening>
