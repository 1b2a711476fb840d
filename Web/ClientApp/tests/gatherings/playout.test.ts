import { describe, expect, it } from 'vitest'
import { joined, PACKET_SECONDS, readPackets, writePacket } from '@/member/gatherings/sound/packets'
import { Playout } from '@/member/gatherings/voice/playout'

const PER_SECOND = 1 / PACKET_SECONDS

/** The delay of each packet from mouth to ear, or undefined if it is left out. Every fifth second is a pause. */
function delays(seconds: number, arrival: (spoken: number) => number) {
  const playout = new Playout()
  return Array.from({ length: seconds * PER_SECOND }, (_, index) => {
    const spoken = index * PACKET_SECONDS
    const played = playout.place(index & 0xffff, arrival(spoken), Math.floor(spoken) % 5 === 4)
    return played === undefined ? undefined : played - spoken
  })
}
const longest = (some: (number | undefined)[]) => Math.max(...some.map((it) => it ?? 0))

/** Nothing arrives for `length` seconds from the tenth on, and then everything at once. */
const stall = (length: number) => (spoken: number) =>
  spoken >= 10 && spoken < 10 + length ? 10 + length + 0.01 : spoken + 0.01

describe('the buffer of a voice', () => {
  it('plays every packet of a steady line within 60 ms', () => {
    const all = delays(30, (spoken) => spoken + 0.01)
    expect(all).not.toContain(undefined)
    expect(longest(all)).toBeLessThan(0.06)
  })

  it.each([0.9995, 1.0005])("does not grow in an hour if the listener's clock runs at %f", (rate) => {
    const hour = delays(3600, (spoken) => spoken * rate + 0.01)
    const lastMinute = hour.slice(-60 * PER_SECOND)
    const waits = lastMinute.map((delay, index) => {
      const spoken = 3540 + index * PACKET_SECONDS
      return delay === undefined ? undefined : delay - spoken * (rate - 1)
    })
    expect(longest(waits)).toBeLessThan(0.1)
    expect(lastMinute.filter((it) => it === undefined).length).toBeLessThan(10)
  })

  it('grows to cover a stall, and is short again ten seconds later', () => {
    const all = delays(30, stall(0.4))
    expect(all.slice(10 * PER_SECOND, 11 * PER_SECOND)).not.toContain(undefined)
    expect(longest(all)).toBeGreaterThan(0.4)
    expect(longest(all.slice(20.4 * PER_SECOND))).toBeLessThan(0.1)
  })

  it('skips to the present after a long stall', () => {
    const all = delays(30, stall(5))
    expect(longest(all)).toBeLessThan(1)
    expect(all[16 * PER_SECOND + 1]).toBeDefined()
  })

  it('plays no packet twice', () => {
    const playout = new Playout()
    expect(playout.place(7, 1, false)).toBeDefined()
    expect(playout.place(7, 1.01, false)).toBeUndefined()
  })
})

describe('packets', () => {
  it('are written as the protocol says, and read back from one run', () => {
    const first = { microphone: 0x0102, number: 0xfffe, opus: Uint8Array.of(9, 8) }
    const second = { microphone: 3, number: 0, opus: Uint8Array.of(7) }
    expect([...writePacket(first)]).toEqual([1, 2, 0xff, 0xfe, 2, 9, 8])
    expect(readPackets(joined([first, second].map(writePacket)))).toEqual([first, second])
  })
})
