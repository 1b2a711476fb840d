import { joined } from '@/member/gatherings/sound/packets'

/** Live pictures as they travel (docs/api/pictures.md). */
const HEADER_BYTES = 23
export const KEY = 1
export const FULL_RANGE = 2
export const BT601 = 4
export const UNCHANGED = 8
export const LIST = 128

/** H.264 Constrained Baseline at level 4.0, which is all that the decoder in WebAssembly reads. */
export const CODEC = 'avc1.42E028'

export interface Frame {
  traits: number
  feed: number
  number: number
  width: number
  height: number
  /** When it reached the hub. */
  at: number
  data: Uint8Array
}

/** What a frame with the trait `LIST` holds. */
export interface FeedList {
  tag: string
  feeds: { number: number; kind: 'screen' | 'camera'; name: string }[]
  camerasPaused: boolean
  /** This viewer's picture of the screen is out of date. */
  behind?: boolean
}

export function writeFrame({
  traits,
  feed,
  number,
  width,
  height,
  at,
  data,
}: Frame): Uint8Array<ArrayBuffer> {
  const header = new DataView(new ArrayBuffer(HEADER_BYTES))
  header.setUint8(0, traits)
  header.setUint16(1, feed)
  header.setUint32(3, number)
  header.setUint16(7, width)
  header.setUint16(9, height)
  header.setUint32(11, at / 2 ** 32)
  header.setUint32(15, at % 2 ** 32)
  header.setUint32(19, data.length)
  return joined([new Uint8Array(header.buffer), data])
}

/** A frame that is cut off is left out. */
export function readFrames(bytes: ArrayBuffer): Frame[] {
  const frames: Frame[] = []
  for (let start = 0; start + HEADER_BYTES <= bytes.byteLength;) {
    const header = new DataView(bytes, start, HEADER_BYTES)
    const end = start + HEADER_BYTES + header.getUint32(19)
    if (end > bytes.byteLength) break
    frames.push({
      traits: header.getUint8(0),
      feed: header.getUint16(1),
      number: header.getUint32(3),
      width: header.getUint16(7),
      height: header.getUint16(9),
      at: header.getUint32(11) * 2 ** 32 + header.getUint32(15),
      data: new Uint8Array(bytes.slice(start + HEADER_BYTES, end)),
    })
    start = end
  }
  return frames
}

export const readList = (frame: Frame): FeedList =>
  JSON.parse(new TextDecoder().decode(frame.data)) as FeedList
