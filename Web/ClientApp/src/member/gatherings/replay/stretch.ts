import { loadDecoders } from '@/member/gatherings/sound/codec'
import { fromBase64, PACKET_SAMPLES, readPackets, SAMPLE_RATE } from '@/member/gatherings/sound/packets'
import { toIntegers, writeWave } from '@/member/gatherings/sound/wave'
import { levelOf } from '@/member/gatherings/voice/player'
import { get } from '@/shared/api/http'
import type { ReplayTake } from '@/shared/api/schema'

/** Part of a replay, ready for the browser's player. Positions are milliseconds. */
export interface Stretch {
  from: number
  to: number
  wave: Blob
}

/** What the hub sends at a time. */
const WINDOW_MS = 30_000
const SAMPLES_PER_MS = SAMPLE_RATE / 1_000
const PAUSE_MS = 200
const SEARCHED_MS = 8_000

/** The sound from this position on, in a replay of `length`. */
export async function readStretch(id: string, from: number, length: number): Promise<Stretch> {
  const { takes } = await get('/api/gatherings/{id}/replay/sound', { id, from })
  const samples = await mix(takes, from, Math.min(WINDOW_MS, length - from))
  const to = from + WINDOW_MS >= length ? length : from + quietestEnd(samples)
  return { from, to, wave: writeWave([toIntegers(samples.subarray(0, (to - from) * SAMPLES_PER_MS))]) }
}

/** The player takes a moment to change to the next stretch, which nobody notices in a pause. */
export function quietestEnd(samples: Float32Array): number {
  const length = samples.length / SAMPLES_PER_MS
  let best = { end: length, level: Infinity }
  for (let end = length; end > length - SEARCHED_MS; end -= PAUSE_MS / 2) {
    const level = levelOf(samples.subarray((end - PAUSE_MS) * SAMPLES_PER_MS, end * SAMPLES_PER_MS))
    if (level < best.level) best = { end: end - PAUSE_MS / 2, level }
  }
  return best.end
}

async function mix(takes: ReplayTake[], from: number, ms: number): Promise<Float32Array> {
  const createDecoder = await loadDecoders()
  const sum = new Float32Array(ms * SAMPLES_PER_MS)
  const addAt = (at: number) => (samples: Float32Array) => {
    const end = Math.min(samples.length, sum.length - at)
    for (let i = Math.max(0, -at); i < end; i++) sum[at + i]! += samples[i]!
  }
  for (const speaker of new Set(takes.map((it) => it.speaker))) {
    const decoder = createDecoder()
    for (const take of takes.filter((it) => it.speaker === speaker)) {
      const start = (take.position - from) * SAMPLES_PER_MS
      for (const { number, opus } of readPackets(fromBase64(take.packets)))
        decoder.decode(opus, addAt(start + number * PACKET_SAMPLES))
    }
    await decoder.flush()
    decoder.close()
  }
  return sum
}
