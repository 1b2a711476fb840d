import type { Ack, Clip, Refusal, SentFile } from '@/shared/api/wire'
import { DISK_FULL, isTransient, RefusedError, UNEXPECTED } from '@/shared/api/refusal'

/**
 * Messages the member has sent and the hub has not yet committed. Each keeps its client id for life: a message
 * whose answer was lost is sent again under the same id and the hub answers the same place in the log, so it
 * can neither be lost nor doubled. When the device dies, the next start finds them in the store.
 * All tabs share the store, so each change begins by reading it.
 */
export interface Draft {
  text: string
  replyTo?: number
  picture?: { media: string; width: number; height: number }
  clip?: Clip
  file?: SentFile
  /** Which of several namesakes the text mentions. */
  meant?: string[]
  /** What follows is for chats. */
  until?: number
  good?: boolean
}
export interface Outgoing extends Draft {
  clientId: string
  gathering: string
  at: number
  state: 'queued' | 'sending' | 'sent' | 'failed'
  seq?: number
  refusal?: Refusal
  breaks?: number
}
export interface OutboxStore {
  load(): Outgoing[]
  save(entries: Outgoing[]): void
}
export type Post = (gathering: string, message: Draft & { clientId: string }) => Promise<Ack>

export const RETRY_MS = 1_100
/** A message that is under way at so many breaks of the line may be their cause, as with a proxy's filter. */
const MAX_BREAKS = 5

export class Outbox {
  entries: Outgoing[] = []
  private readonly pumping = new Set<string>()
  private readonly asked = new Set<string>()

  constructor(
    private store: OutboxStore,
    private readonly post: Post,
    private readonly onChange: () => void,
    /** How many milliseconds a room lets its next message wait. */
    private readonly pause: (gathering: string) => number = () => 0,
    private readonly wait = (ms: number) => new Promise<void>((done) => setTimeout(done, ms)),
  ) {
    this.read()
  }

  /** Takes what other tabs have added, sent or discarded. Only this tab knows what it has under way. */
  read(): Outgoing[] {
    const own = this.entries.filter((it) => it.state === 'sending' || it.state === 'sent')
    const stored = this.store
      .load()
      .filter((it) => !own.some((mine) => mine.clientId === it.clientId))
      .map((it): Outgoing => (it.state === 'sending' ? { ...it, state: 'queued' } : it))
    return (this.entries = [...own, ...stored].sort((a, b) => a.at - b.at))
  }

  of(gathering: string): Outgoing[] {
    return this.entries.filter((it) => it.gathering === gathering)
  }

  add(gathering: string, draft: Draft, clientId: string, at: number): void {
    this.entries = [...this.read(), { ...draft, gathering, clientId, at, state: 'queued' }]
    this.changed()
  }

  retry(clientId: string): void {
    this.update(clientId, { state: 'queued', refusal: undefined, breaks: 0 })
  }

  discard(clientId: string): void {
    this.entries = this.read().filter((it) => it.clientId !== clientId)
    this.changed()
  }

  /** Drops what the room's log now shows. */
  settle(gathering: string, last: number): void {
    const kept = this.entries.filter((it) => it.gathering !== gathering || !it.seq || it.seq > last)
    if (kept.length === this.entries.length) return
    this.entries = kept
    this.onChange()
  }

  /** The session is over. Nothing more is sent, and the store is left as it is. */
  close(): void {
    this.store = { load: () => [], save: () => undefined }
  }

  /**
   * Sends what is queued for a room, in order, one at a time; ends when nothing is left or the line is cut. Asked for
   * while it still waits for an answer on a line that is gone, it begins again once it knows.
   */
  async pump(gathering: string): Promise<void> {
    this.asked.add(gathering)
    if (this.pumping.has(gathering)) return
    this.pumping.add(gathering)
    try {
      while (this.asked.delete(gathering))
        for (let next = this.next(gathering); next; next = this.next(gathering)) {
          const pause = this.pause(gathering)
          if (pause > 0) await this.wait(pause)
          else if (!(await this.send(next))) break
        }
    } finally {
      this.pumping.delete(gathering)
    }
  }

  private next(gathering: string): Outgoing | undefined {
    return this.read().find((it) => it.gathering === gathering && it.state === 'queued')
  }

  private async send(next: Outgoing): Promise<boolean> {
    const { clientId, gathering, text, replyTo, picture, clip, file, until, good, meant } = next
    this.update(clientId, { state: 'sending' })
    let ack: Ack
    try {
      ack = await this.post(gathering, { clientId, text, replyTo, picture, clip, file, until, good, meant })
    } catch (error) {
      const breaks = (next.breaks ?? 0) + 1
      const refusal = error instanceof RefusedError && error.status === 400 ? error.refusal : undefined
      if (!refusal && breaks < MAX_BREAKS) {
        this.update(clientId, { state: 'queued', breaks })
        return false
      }
      ack = { ok: false, refusal: refusal ?? UNEXPECTED }
    }
    if (ack.refusal?.rule === 'gathering.not-inside') {
      // Who has left the room says it when they are back.
      this.update(clientId, { state: 'queued' })
      return false
    }
    if (ack.ok) this.update(clientId, { state: 'sent', seq: ack.seq ?? undefined, refusal: undefined })
    else if (ack.refusal && isTransient(ack.refusal)) {
      // A full disk lasts until somebody acts, so the sender is told why the message waits.
      const refusal = ack.refusal.rule === DISK_FULL ? ack.refusal : undefined
      this.update(clientId, { state: 'queued', refusal })
      await this.wait(RETRY_MS)
    } else this.update(clientId, { state: 'failed', refusal: ack.refusal ?? undefined })
    return true
  }

  private update(clientId: string, change: Partial<Outgoing>): void {
    this.entries = this.read().map((it) => (it.clientId === clientId ? { ...it, ...change } : it))
    this.changed()
  }

  private changed(): void {
    this.store.save(this.entries)
    this.onChange()
  }
}
