import { capture } from '@/member/gatherings/sound/capture'
import { createEncoder } from '@/member/gatherings/sound/codec'
import { writeOgg } from '@/member/gatherings/sound/ogg'
import { PACKET_SECONDS } from '@/member/gatherings/sound/packets'
import type { Recording } from './recorder'

/** Records a voice as Ogg Opus, until it is stopped or has `limit` seconds. */
export async function recordOpus(limit: number): Promise<Recording> {
  const most = Math.floor(limit / PACKET_SECONDS)
  const packets: Uint8Array[] = []
  let stop!: () => void
  const stopped = new Promise<void>((resolve) => (stop = resolve))
  const encoder = await createEncoder((opus) => packets.push(opus) >= most && stop(), stop)
  const microphone = await capture((samples) => encoder.encode(samples)).catch((error: unknown) => {
    encoder.close()
    throw error
  })
  microphone.track.onended = () => stop()

  const done = stopped.then(async () => {
    microphone.stop()
    // What was said before an encoder failed is kept.
    await encoder.flush().catch(() => undefined)
    encoder.close()
    const kept = packets.slice(0, most)
    if (!kept.length) throw new Error('Nothing was recorded.')
    return { blob: writeOgg(kept), seconds: Math.max(1, Math.round(kept.length * PACKET_SECONDS)) }
  })
  return { stream: new MediaStream([microphone.track]), stop, done }
}
