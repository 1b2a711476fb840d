import { readFileSync } from 'node:fs'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { record } from '@/member/gatherings/recording/recorder'

/** 3.441 s of Chromium's test camera and microphone, in three fragments. It has 17 pictures, and every sixth is a key frame. */
const CHROMIUM = readFileSync('tests/gatherings/chromium.mp4')

async function recorded(bytes: Buffer): Promise<Buffer> {
  vi.stubGlobal('navigator', { mediaDevices: { getUserMedia: async () => ({ getTracks: () => [] }) } })
  vi.stubGlobal(
    'MediaRecorder',
    class {
      static isTypeSupported = () => true
      ondataavailable?: (event: { data: Blob }) => void
      onstop?: () => void
      start() {
        this.ondataavailable?.({ data: new Blob([new Uint8Array(bytes)], { type: 'video/mp4' }) })
        this.onstop?.()
      }
    },
  )
  onTestFinished(() => void vi.unstubAllGlobals())
  const { blob } = await (await record('video', 300)).done
  expect(blob.type).toBe('video/mp4')
  return Buffer.from(await blob.arrayBuffer())
}

/** The content of each box of this type. */
const boxes = (file: Buffer, type: string) =>
  [...file.toString('latin1').matchAll(new RegExp(type, 'g'))].map(({ index }) =>
    file.subarray(index + 4, index - 4 + file.readUInt32BE(index - 4)),
  )
const numbers = (box: Buffer, from: number) =>
  Array.from({ length: (box.length - from) / 4 }, (_, nth) => box.readUInt32BE(from + 4 * nth))

describe('a recording', () => {
  it('has its whole length and one index at its start, so that WebKit can seek in it', async () => {
    const file = await recorded(CHROMIUM)

    expect(file.toString('latin1').match(/ftyp|moov|mvex|moof|mdat/g)).toEqual(['ftyp', 'moov', 'mdat'])
    expect(boxes(file, 'mvhd')[0]!.readUInt32BE(28)).toBe(3_441)
    expect(boxes(file, 'stss').map((it) => numbers(it, 8))).toEqual([[1, 7, 13]])
    const samples = Buffer.concat(boxes(CHROMIUM, 'mdat'))
    expect(boxes(file, 'mdat')).toEqual([samples])
    expect(numbers(boxes(file, 'stco')[0]!, 8)[0]).toBe(file.length - samples.length)
    const sizes = boxes(file, 'stsz').flatMap((it) => numbers(it, 12))
    expect(sizes.reduce((sum, it) => sum + it)).toBe(samples.length)
  })
  it('is kept as it is if it is cut off or has no fragments', async () => {
    for (const file of [CHROMIUM.subarray(0, 3_000), await recorded(CHROMIUM)])
      expect(await recorded(file)).toEqual(file)
  })
})
