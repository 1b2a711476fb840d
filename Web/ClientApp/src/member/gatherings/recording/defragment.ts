/** A box of an MP4 file (ISO/IEC 14496-12): its type, and its content without the header. */
interface Box {
  type: string
  data: DataView
}
interface Track {
  samples: { time: number; size: number; key: boolean }[]
  chunks: { offset: number; samples: number }[]
  /** In the track's own ticks. */
  end: number
}

const HEADER = 8
const NOT_A_KEY_FRAME = 0x10000
const CONTAINERS = ['moov', 'trak', 'mdia', 'minf']

/**
 * Turns a recorder's fragments into an ordinary MP4 file, with one index at its start. The samples stay as they are.
 * Chrome's header has only the length of the first fragment, so WebKit shows a lesson as one second long and cannot seek.
 * A file in any other layout is returned unchanged.
 */
export async function defragment(recording: Blob): Promise<Blob> {
  try {
    const file = new DataView(await recording.arrayBuffer())
    const movie = find(file, 'moov')
    const { tracks, media, size } = readFragments(file, movie)
    const head = (start: number) => [
      ...copy({ type: 'ftyp', data: find(file, 'ftyp') }),
      ...writeMovie(movie, tracks, start),
      ...header('mdat', size),
    ]
    return new Blob([...head(sizeOf(head(0))), ...media] as BlobPart[], { type: recording.type })
  } catch {
    return recording
  }
}

function readFragments(file: DataView, movie: DataView) {
  const defaults = new Map(all(find(movie, 'mvex'), 'trex').map((it) => [it.getUint32(4), it]))
  const tracks = new Map<number, Track>()
  const media: DataView[] = []
  let size = 0
  for (const fragment of all(file, 'moof'))
    for (const part of all(fragment, 'traf')) {
      const head = fields(find(part, 'tfhd'))
      const id = head.next()
      const track = tracks.get(id) ?? { samples: [], chunks: [], end: 0 }
      tracks.set(id, track)
      // Offsets must count from the fragment's start.
      if (!head.has(0x20000) || head.has(0x1)) throw new RangeError()
      head.optional(0x2, 0)
      const [ticks, bytes, flags] = [0x8, 0x10, 0x20].map((flag, nth) =>
        head.optional(flag, defaults.get(id)!.getUint32(12 + 4 * nth)),
      ) as [number, number, number]
      const start = find(part, 'tfdt')
      track.end = start.getUint32(start.getUint8(0) ? 8 : 4)

      for (const run of all(part, 'trun').map(fields)) {
        // Frames that are shown in another order would need one more table.
        if (!run.has(0x1) || run.has(0x800)) throw new RangeError()
        const [count, offset, firstFlags] = [run.next(), run.next(), run.optional(0x4, flags)]
        let length = 0
        for (let nth = 0; nth < count; nth++) {
          // A fragment may claim to start before the last one has ended.
          const time = Math.max(track.end, (track.samples.at(-1)?.time ?? -1) + 1)
          track.end += run.optional(0x100, ticks)
          const own = run.optional(0x200, bytes)
          const key = !(run.optional(0x400, nth ? flags : firstFlags) & NOT_A_KEY_FRAME)
          track.samples.push({ time, size: own, key })
          length += own
        }
        if (count) track.chunks.push({ offset: size, samples: count })
        media.push(new DataView(file.buffer, fragment.byteOffset - HEADER + offset, length))
        size += length
      }
    }
  return { tracks, media, size }
}

/** @param start Where the samples begin in the new file. */
function writeMovie(movie: DataView, tracks: Map<number, Track>, start: number): ArrayBufferView[] {
  const scale = afterDates(find(movie, 'mvhd'))
  const trackOf = (trak: DataView) => tracks.get(afterDates(find(trak, 'tkhd')))!
  const lengthOf = (trak: DataView) =>
    Math.round((trackOf(trak).end * scale) / afterDates(find(find(trak, 'mdia'), 'mdhd')))

  function write({ type, data }: Box, trak: DataView): ArrayBufferView[] {
    if (type === 'edts') throw new RangeError()
    if (type === 'mvex') return []
    if (type === 'stbl') return box(type, writeIndex(data, trackOf(trak), start))
    if (type === 'mvhd') setDuration(data, 16, Math.max(...all(movie, 'trak').map(lengthOf)))
    if (type === 'tkhd') setDuration(data, 20, lengthOf(trak))
    if (type === 'mdhd') setDuration(data, 16, trackOf(trak).end)
    if (!CONTAINERS.includes(type)) return copy({ type, data })
    const inside = boxesOf(data).flatMap((it) => write(it, type === 'trak' ? data : trak))
    return box(type, inside)
  }
  return write({ type: 'moov', data: movie }, movie)
}

function writeIndex(old: DataView, { samples, chunks, end }: Track, start: number): ArrayBufferView[] {
  // The header must have no samples of its own.
  if (find(old, 'stsz').getUint32(8)) throw new RangeError()
  // Each sample lasts until the next one, so that sound and picture stay together across a gap.
  const durations = samples.map((it, nth) => [1, (samples[nth + 1]?.time ?? end) - (nth ? it.time : 0)])
  const keys = samples.flatMap((it, nth) => (it.key ? [[nth + 1]] : []))
  const runs = chunks.map((it, nth) => [nth + 1, it.samples, 1])
  const sizes = samples.map((it) => [it.size])
  const offsets = chunks.map((it) => [start + it.offset])
  const table = (type: string, rows: number[][], before = [0]) =>
    box(type, [numbers([...before, rows.length, ...rows.flat()])])
  return [
    ...copy({ type: 'stsd', data: find(old, 'stsd') }),
    ...table('stts', durations),
    ...(keys.length < samples.length ? table('stss', keys) : []),
    ...table('stsc', runs),
    ...table('stsz', sizes, [0, 0]),
    ...table('stco', offsets),
  ]
}

function boxesOf(parent: DataView): Box[] {
  const boxes: Box[] = []
  for (let at = 0; at < parent.byteLength; at += parent.getUint32(at)) {
    const start = parent.byteOffset + at
    boxes.push({
      type: String.fromCharCode(...new Uint8Array(parent.buffer, start + 4, 4)),
      data: new DataView(parent.buffer, start + HEADER, parent.getUint32(at) - HEADER),
    })
  }
  return boxes
}
const all = (parent: DataView, type: string) =>
  boxesOf(parent).flatMap((it) => (it.type === type ? [it.data] : []))
const find = (parent: DataView, type: string) => all(parent, type)[0]!

/** Reads a box's numbers in order. Its flags say which of the optional ones are there. */
function fields(data: DataView) {
  let at = 0
  const has = (flag: number) => !!(data.getUint32(0) & flag)
  const next = () => data.getUint32((at += 4))
  return { has, next, optional: (flag: number, otherwise: number) => (has(flag) ? next() : otherwise) }
}

/** In version 1 of a header, its two dates and its duration are twice as wide. */
const afterDates = (data: DataView) => data.getUint32(data.getUint8(0) ? 20 : 12)
const setDuration = (data: DataView, at: number, ticks: number) =>
  data.getUint8(0) ? data.setBigUint64(at + 8, BigInt(ticks)) : data.setUint32(at, ticks)

function numbers(values: number[]): DataView {
  const data = new DataView(new ArrayBuffer(4 * values.length))
  values.forEach((value, nth) => data.setUint32(4 * nth, value))
  return data
}
const sizeOf = (parts: ArrayBufferView[]) => parts.reduce((sum, it) => sum + it.byteLength, 0)
const header = (type: string, size: number) => [numbers([HEADER + size]), new TextEncoder().encode(type)]
const box = (type: string, content: ArrayBufferView[]) => [...header(type, sizeOf(content)), ...content]
const copy = ({ type, data }: Box) => box(type, [data])
