import type { LiveConnection } from '@/shared/live/connection'

const TICK_MS = 250
/** A longer gap between ticks is the page's own sleep, and says nothing about the socket. */
const LONGEST_TICK_MS = 1_000
const ASK_AFTER_MS = 1_000
const STALLED_AFTER_MS = 2_250
/** How long a second connection may take, and how often one is tried. */
const TRY_MS = 3_000
/** After a pause of the hub or the network, the old socket's answer comes at about the same time as the new one's. */
const LAST_CHANCE_MS = 400
/** In a pause all listeners ask. Where they are more than this, each is more patient, so that the hub is asked no more often. */
const CROWD = 500

interface Watched {
  /** Whether the page listens or speaks. Otherwise the connection's own pings suffice. */
  isNeeded(): boolean
  /** How many hear the same silence. */
  listeners?(): number
  stalled(): void
  /** The same socket answers again. */
  recovered(): void
}

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms))

/**
 * Notices within seconds that a call's socket has died without closing. It gives the socket up only once a second one gets
 * through, so a hub that is merely slow loses no connection.
 */
export class Watchdog {
  private readonly timer = setInterval(() => this.tick(), TICK_MS)
  private tickedAt = performance.now()
  private silence = 0
  private state: 'well' | 'asking' | 'stalled' = 'well'
  private nextTryAt = 0

  constructor(
    private readonly connection: LiveConnection,
    private readonly watched: Watched,
  ) {}

  /** Something has shown that the socket works. Once a question is out, only its answer counts. */
  feed(): void {
    if (this.state === 'well') this.silence = 0
  }

  stop(): void {
    clearInterval(this.timer)
    this.state = 'well'
  }

  private tick(): void {
    const now = performance.now()
    const patience = Math.max(1, (this.watched.listeners?.() ?? 0) / CROWD)
    this.silence += Math.min(now - this.tickedAt, LONGEST_TICK_MS) / patience
    this.tickedAt = now
    if (!this.watched.isNeeded()) this.feed()

    if (this.connection.status !== 'live') {
      // A call does not sit out the connection's longer waits.
      if (this.silence < TRY_MS) return
      this.silence = 0
      this.connection.hurry()
    } else if (this.state === 'well') {
      if (this.silence >= ASK_AFTER_MS) this.ask()
    } else if (this.silence >= STALLED_AFTER_MS) {
      if (this.state === 'asking') this.watched.stalled()
      this.state = 'stalled'
      if (now >= this.nextTryAt) this.replaceIfDead(now).catch(() => undefined)
    }
  }

  private ask(): void {
    this.state = 'asking'
    this.silence = ASK_AFTER_MS
    const settle = (isAnswered: boolean): void => {
      if (isAnswered && this.state === 'stalled') this.watched.recovered()
      this.state = 'well'
      this.silence = 0
    }
    this.connection.invoke('Heard', 0).then(
      () => settle(true),
      () => settle(false),
    )
  }

  private async replaceIfDead(now: number): Promise<void> {
    this.nextTryAt = now + TRY_MS
    const spare = await this.connection.spareWire()
    void pause(TRY_MS).then(spare.stop)
    await spare.start().finally(spare.stop)
    await pause(LAST_CHANCE_MS)
    if (this.state !== 'stalled') return
    this.connection.drop()
    this.connection.hurry()
  }
}
