/** Sound as it travels (docs/api/voice.md). */
export const SAMPLE_RATE = 48_000
export const PACKET_SECONDS = 0.02
export const PACKET_SAMPLES = SAMPLE_RATE * PACKET_SECONDS
const HEADER_BYTES = 5
export const MAX_OPUS_BYTES = 255

export interface Packet {
  microphone: number
  /** Counts the microphone's packets, and begins again after 65,535. */
  number: number
  opus: Uint8Array
}

export function writePacket({ microphone, number, opus }: Packet): Uint8Array {
  return joined([Uint8Array.of(microphone >> 8, microphone, number >> 8, number, opus.length), opus])
}

export function readPackets(bytes: Uint8Array): Packet[] {
  const packets: Packet[] = []
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  for (let at = 0; at + HEADER_BYTES < bytes.length;) {
    const end = at + HEADER_BYTES + view.getUint8(at + 4)
    const opus = bytes.subarray(at + HEADER_BYTES, end)
    packets.push({ microphone: view.getUint16(at), number: view.getUint16(at + 2), opus })
    at = end
  }
  return packets
}

export function joined(parts: Uint8Array[]): Uint8Array<ArrayBuffer> {
  const whole = new Uint8Array(parts.reduce((length, part) => length + part.length, 0))
  let at = 0
  for (const part of parts) {
    whole.set(part, at)
    at += part.length
  }
  return whole
}

export const toBase64 = (bytes: Uint8Array): string => btoa(String.fromCharCode(...bytes))
export const fromBase64 = (text: string): Uint8Array => Uint8Array.from(atob(text), (it) => it.charCodeAt(0))
