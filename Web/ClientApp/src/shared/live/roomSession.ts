import { isTransient, refusalOf, reportBug } from '@/shared/api/refusal'
import { readGathering, readLog, readOutline } from '@/shared/api/gatherings'
import {
  LIMITS,
  type Frame,
  type Joined,
  type LogPage,
  type Question,
  type Refusal,
  type Replayed,
  type Seat,
} from '@/shared/api/wire'
import type { Arrival } from './arrival'
import type { LiveConnection } from './connection'
import { hallOf, isChat } from './ids'
import type { RoomGap } from './roomItem'
import { RoomLog } from './roomLog'

export type Phase = 'joining' | 'catchingUp' | 'live' | 'refused' | 'closed'

/** And up to as much again, so that a room's people don't all ask at once. */
const REJOIN_MS = 1_000
const PAGE = 200

/**
 * One room on one screen: joins, keeps the log gap-free, joins again after every reconnect and leaves at the end.
 * A join that fails or finds the hub busy is tried again; one that is refused stays refused and says why.
 */
export class RoomSession {
  readonly log: RoomLog
  phase: Phase = 'joining'
  refusal?: Refusal
  seat?: Seat
  loadingOlder = false
  /** Called whenever the hub has given the seat anew, also while the page is hidden and draws nothing. */
  readonly onSeated = new Set<() => void>()
  /** My reactions, as pages of the log tell them. */
  onReacted?: (seq: number, emoji: string) => void
  private readonly offs: (() => void)[] = []
  private timer?: ReturnType<typeof setTimeout>
  private replaying = false
  private gone = false

  constructor(
    readonly id: string,
    me: string,
    private readonly connection: LiveConnection,
    private readonly onChange: () => void,
    private readonly onServerTime: (at: number) => void,
    /** Each time that the room is live again: what waits to be sent goes now, whether or not the screen drew what was between. */
    private readonly onLive: () => void,
    /** Follows from the console, without taking a seat. */
    private watching = false,
    /** Makes the first join. */
    readonly arrival?: Arrival,
  ) {
    this.log = new RoomLog(me)
  }

  start(): void {
    if (!this.watching) this.connection.stay(this.id)
    this.offs.push(
      this.connection.on('frame', (frame) => frame.g === this.id && this.frame(frame)),
      this.connection.on('resync', (it) => {
        if (it.g !== this.id) return
        this.log.reset(it.e, it.snapshot)
        this.become('live')
      }),
      this.connection.on('notice', ({ kind, id }) => {
        if (id === this.id && (kind === 'chat' || kind === 'seat')) void this.join(kind === 'chat')
      }),
      this.connection.onUp(() => void this.join()),
    )
  }

  /** For somebody who has only watched so far. */
  takeSeat(): void {
    if (!this.watching) return
    this.watching = false
    void this.join()
  }

  stop(): void {
    this.gone = true
    this.arrival?.stop()
    clearTimeout(this.timer)
    for (const off of this.offs) off()
    this.connection.leave(this.id)
  }

  async join(fresh = false): Promise<void> {
    if (this.gone || this.phase === 'closed') return
    clearTimeout(this.timer)
    const { epoch, last } = this.log
    const resume = !fresh && epoch !== undefined
    this.become(resume ? 'catchingUp' : 'joining')
    try {
      const answer = await (this.arrival?.take() ??
        this.connection.invoke<Joined>(
          this.watching ? 'Watch' : 'Join',
          this.id,
          resume ? epoch : null,
          resume ? last : null,
        ))
      if (this.gone) return
      if (answer.refusal && isTransient(answer.refusal)) return this.rejoinLater()
      if (!answer.ok) return await this.refused(answer.refusal ?? undefined)
      this.seat = answer.you
      this.log.joined(answer, isChat(this.id))
      for (const tell of this.onSeated) tell()
      this.become(this.log.behind ? 'catchingUp' : 'live')
      if (this.log.behind) await this.catchUp()
    } catch (error) {
      reportBug(error)
      this.rejoinLater()
    }
  }

  /** The room has opened, or opened again: the end took every seat, so it is asked for anew. */
  opened(): void {
    const hadEnded = this.phase === 'closed' || this.log.items.some((it) => it.kind === 'closed')
    if (!hadEnded && this.phase !== 'refused') return
    this.phase = 'joining'
    void this.join(true)
  }

  async older(): Promise<void> {
    if (this.loadingOlder || !this.log.hasOlder) return
    this.loadingOlder = true
    try {
      const after = Math.max(0, this.log.first - 1 - PAGE)
      const { entries, head } = await this.read(after, Math.min(PAGE, this.log.first - 1))
      this.log.prepend(entries, head)
    } finally {
      this.loadingOlder = false
      this.onChange()
    }
  }

  /** Reads what stands around an entry, however far back it is. */
  async around(seq: number): Promise<void> {
    const { first } = this.log
    const after = Math.max(0, seq - PAGE / 2)
    if (seq < first) {
      const { entries, head } = await this.read(after, Math.min(PAGE, first - 1 - after))
      this.log.prepend(entries, head)
    }
    const gap = this.log.items.find((it) => it.kind === 'gap' && it.seq <= seq && it.last >= seq)
    if (gap) await this.readGap(gap as RoomGap, Math.max(gap.seq, after))
    this.onChange()
  }

  /** A room that is over sends no frames: what was done to it since is read from its log. */
  async refresh(): Promise<void> {
    if (this.phase !== 'closed') return
    const { entries } = await readLog(this.id, this.log.last, PAGE)
    this.log.later(entries)
    this.onChange()
  }

  /** Reads what a large room was not shown live. */
  async readGap(gap: RoomGap, from = gap.seq): Promise<void> {
    const count = Math.min(LIMITS.page, gap.last - from + 1)
    const { entries, head } = await this.read(from - 1, count)
    this.log.fill(gap, entries, head)
    this.onChange()
  }

  /** Holds messages that were read for a view or a thread. */
  keep(page: LogPage, questions: Question[] = []): void {
    this.log.keep(this.noted(page).entries, page.head)
    if (questions.length) this.log.keepQuestions(questions, page.head)
    this.onChange()
  }

  /** Reads the questions that the snapshot left out. */
  async readQuestions(): Promise<void> {
    const { head, questions } = await readOutline(this.id)
    this.log.hasMoreQuestions = false
    this.keep({ entries: [], head }, questions)
  }

  private async read(after: number, count: number): Promise<LogPage> {
    return this.noted(await readLog(this.id, after, count))
  }

  private noted(page: LogPage): LogPage {
    for (const { seq, emoji } of page.reacted ?? []) this.onReacted?.(seq, emoji)
    return page
  }

  private frame(frame: Frame): void {
    this.onServerTime(frame.t)
    if (this.log.epoch === undefined) return
    const verdict = this.log.frame(frame)
    if (verdict === 'epoch') void this.join(true)
    else if (verdict === 'gap') void this.catchUp()
    this.onChange()
  }

  private async catchUp(): Promise<void> {
    if (this.replaying) return
    this.replaying = true
    this.become('catchingUp')
    try {
      while (this.log.behind && !this.gone) {
        const { last } = this.log
        const answer = await this.connection.invoke<Replayed>('Replay', this.id, last, LIMITS.replay)
        if (this.log.replayed(answer) === 'epoch') return void this.join(true)
        if (this.log.last === last && this.log.behind) return this.rejoinLater()
        this.onChange()
      }
      this.become('live')
    } catch (error) {
      reportBug(error)
      this.rejoinLater()
    } finally {
      this.replaying = false
    }
  }

  /** The room may be over, and then its log is still there to be read. */
  private async refused(refusal?: Refusal): Promise<void> {
    try {
      // A chat is never over, and nobody reads a group afterwards.
      if (isChat(this.id) || hallOf(this.id)) throw new Error('not mine')
      const brief = await readGathering(this.id)
      if (brief.state === 'planned' || brief.state === 'open') throw new Error('not over')
      const outline = await readOutline(this.id)
      const { entries } = await this.read(Math.max(0, outline.head - PAGE), PAGE)
      this.log.seed(
        brief,
        entries.filter((it) => it.s <= outline.head),
        outline,
      )
      this.become('closed')
    } catch (error) {
      const cause = refusalOf(error)
      // That a log is private, erased or broken says more than that the room is closed.
      this.refusal = cause.rule.startsWith('log.') || cause.faultId ? cause : (refusal ?? cause)
      this.become('refused')
    }
  }

  private rejoinLater(): void {
    if (this.gone) return
    clearTimeout(this.timer)
    this.timer = setTimeout(() => void this.join(), REJOIN_MS * (1 + Math.random()))
    this.onChange()
  }

  private become(phase: Phase): void {
    this.phase = phase
    this.onChange()
    if (phase === 'live') this.onLive()
  }
}
