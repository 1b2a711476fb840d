import { loadDecoders } from './codec'
import { readOgg } from './ogg'
import { SAMPLE_RATE } from './packets'

const BYTES_PER_SAMPLE = 2
/** Ten minutes, twice the longest lesson. */
const MAX_SAMPLES = 600 * SAMPLE_RATE

export function toIntegers(samples: Float32Array): Int16Array<ArrayBuffer> {
  const integers = new Int16Array(samples.length)
  for (let i = 0; i < samples.length; i++) integers[i] = Math.max(-1, Math.min(1, samples[i]!)) * 0x7fff
  return integers
}

/** Mono sound as a WAV file, which every browser's own player takes. */
export function writeWave(parts: Int16Array<ArrayBuffer>[]): Blob {
  const bytes = parts.reduce((sum, it) => sum + it.byteLength, 0)
  const format = [
    // Uncompressed, one channel.
    Uint16Array.of(1, 1),
    Uint32Array.of(SAMPLE_RATE, SAMPLE_RATE * BYTES_PER_SAMPLE),
    Uint16Array.of(BYTES_PER_SAMPLE, 8 * BYTES_PER_SAMPLE),
  ]
  const header = ['RIFF', Uint32Array.of(36 + bytes), 'WAVEfmt ', Uint32Array.of(16), ...format]
  return new Blob([...header, 'data', Uint32Array.of(bytes), ...parts], { type: 'audio/wav' })
}

/** Undefined unless the file is Ogg Opus. */
export async function oggToWave(file: Blob): Promise<Blob | undefined> {
  const packets = readOgg(new Uint8Array(await file.arrayBuffer()))
  if (!packets.length) return undefined
  const decoder = (await loadDecoders())()
  const parts: Int16Array<ArrayBuffer>[] = []
  let length = 0
  for (const packet of packets)
    decoder.decode(
      packet,
      (samples) => (length += samples.length) <= MAX_SAMPLES && parts.push(toIntegers(samples)),
    )
  await decoder.flush()
  decoder.close()
  return parts.length ? writeWave(parts) : undefined
}
