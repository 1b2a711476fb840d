import { PACKET_SECONDS } from '@/member/gatherings/sound/packets'

/** All in seconds. A packet that took so much longer than the fastest is old, and is not played. */
const MAX_LATENESS = 0.9
/** If every packet is old for so long, the way itself has become longer. */
const PATIENCE = 2
/** The buffer covers the slowest packet of this time, and a margin. */
const MEMORY = 6
const MARGIN = 0.02
/** The least notice that the browser needs to play a packet whole. */
const MIN_LEAD = 0.004
/** A buffer that is too long by the first gives up pauses; by the second, whatever comes. */
const SMALL_EXCESS = 0.03
const LARGE_EXCESS = 0.5
/** If somebody speaks without a pause, one packet in so many is given up. */
const SKIP_EVERY = 12
/** By how much the speaker's clock may run slow. */
const DRIFT = 0.002

/**
 * When each packet of one microphone is played. TCP loses nothing but stalls, so the buffer grows to cover the stalls of the
 * last seconds and shrinks again in the speaker's pauses. Pure: the caller brings the time.
 */
export class Playout {
  private lastNumber?: number
  /** Where the last packet stands in the speaker's time. */
  private position = 0
  /** Transits are arrival minus position. The two clocks differ, so only their differences mean anything. */
  private fastest = Infinity
  /** The slowest recent transit first, then each that is the slowest once the one before is forgotten. */
  private slowest: { transit: number; at: number }[] = []
  private oldSince?: number
  /** A packet is played at its position plus this. */
  private offset = -Infinity
  private sinceSkip = 0

  /** The time at which to play the packet that has come `now`; undefined if it is left out. */
  place(number: number, now: number, isPause: boolean): number | undefined {
    const step = this.lastNumber === undefined ? 1 : ((number - this.lastNumber) << 16) >> 16
    if (step <= 0) return undefined
    this.lastNumber = number
    this.position += step * PACKET_SECONDS
    const transit = now - this.position
    if (this.isOld(transit, now, step)) return undefined

    const wanted = Math.min(this.slowestOf(transit, now), this.fastest + MAX_LATENESS) + MARGIN
    if (this.offset < transit + MIN_LEAD) this.offset = wanted
    else if (this.skips(this.offset - wanted, isPause)) {
      this.offset -= PACKET_SECONDS
      return undefined
    }
    return this.position + this.offset
  }

  private isOld(transit: number, now: number, step: number): boolean {
    this.fastest = Math.min(transit, this.fastest + step * PACKET_SECONDS * DRIFT)
    if (transit - this.fastest > MAX_LATENESS) {
      if (now - (this.oldSince ??= now) < PATIENCE) return true
      this.fastest = transit
    }
    this.oldSince = undefined
    return false
  }

  private slowestOf(transit: number, now: number): number {
    // Nothing is known of the way yet, so the first packet counts as slower than it was.
    const counted = this.offset === -Infinity ? transit + MARGIN : transit
    this.slowest = this.slowest.filter((it) => it.transit > counted && now - it.at < MEMORY)
    this.slowest.push({ transit: counted, at: now })
    return this.slowest[0]!.transit
  }

  private skips(excess: number, isPause: boolean): boolean {
    this.sinceSkip = excess > SMALL_EXCESS ? this.sinceSkip + 1 : 0
    const isWorthSpeech = excess > LARGE_EXCESS || (excess > 3 * SMALL_EXCESS && this.sinceSkip >= SKIP_EVERY)
    if (!this.sinceSkip || !(isPause || isWorthSpeech)) return false
    this.sinceSkip = 0
    return true
  }
}
