import { ref } from 'vue'
import { preferredDevice } from '@/member/gatherings/sound/devices'
import { playThroughPeer } from './echoPath'

interface Sink {
  /** What it was last asked for. Its own `sinkId` follows only later. */
  asked?: string
  setSinkId?(id: string): Promise<void>
}

/** The browser has refused the chosen loudspeaker, and plays on another. */
export const isLoudspeakerRefused = ref(false)

/** Most phones leave it to the system. */
export const canChooseLoudspeaker = (): boolean => 'setSinkId' in HTMLMediaElement.prototype
export const loudspeakerId = (): string => preferredDevice('audiooutput')?.deviceId ?? ''

/**
 * Leads `source` to the preferred loudspeaker. Returns what undoes it.
 * @param byEchoPath See `needsEchoPath`.
 */
export function playOnLoudspeaker(source: AudioNode, byEchoPath = false): () => void {
  const context = source.context as AudioContext & Sink
  const id = loudspeakerId()
  const element = new Audio()
  let isOver = false
  isLoudspeakerRefused.value = false
  function refused(): void {
    if (id && !isOver) isLoudspeakerRefused.value = true
  }
  function route(to: AudioNode): void {
    if (isOver) return
    source.disconnect()
    source.connect(to)
  }

  source.connect(context.destination)
  // Asked for the default loudspeaker that it has already, Chromium may stop the sound for a moment.
  if (id || context.asked) context.setSinkId?.((context.asked = id)).catch(refused)
  if (id) (element as Sink).setSinkId?.(id).catch(refused)
  const closePeers = byEchoPath ? playThroughPeer(context, element, route) : undefined
  if (id && !byEchoPath && !context.setSinkId) {
    // Firefox, Safari and Chromium before 110 let only an element choose.
    const inlet = context.createMediaStreamDestination()
    element.srcObject = inlet.stream
    element.play().then(() => route(inlet), refused)
  }

  return () => {
    isOver = true
    closePeers?.()
    element.srcObject = null
    source.disconnect()
  }
}
