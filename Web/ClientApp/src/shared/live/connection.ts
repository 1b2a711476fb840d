import { isTransient, unreachableError, reportBug } from '@/shared/api/refusal'
import type { Ack, Bye, Events, Hello } from '@/shared/api/wire'
import { backoff } from './backoff'

/**
 * One connection to the hub, kept alive for as long as somebody is signed in. It owns reconnecting, because the
 * hub may tell when to return (`bye`) and because two codes mean not to return at all. When it fails, callers get
 * a rejected promise and the status says offline; nothing is queued here (the outbox does that).
 */
export type Status = 'connecting' | 'live' | 'offline' | 'stopped'

/** One socket to the hub, from its opening to its end; tests stand in for it. */
export interface Wire {
  start(): Promise<void>
  stop(): Promise<void>
  invoke(method: string, ...args: unknown[]): Promise<unknown>
  /** A call that gets no answer. */
  send(method: string, ...args: unknown[]): void
  on(event: string, handler: (argument: never) => void): void
  onclose(handler: () => void): void
  /** The hub speaks at least this often, so silence soon means that another node is needed. */
  expect?(pulseMs: number): void
}

export interface ConnectionOptions {
  wire: () => Wire | Promise<Wire>
  hello: () => { pointsSeq: number | null }
  onStatus: (status: Status) => void
  onHello: (hello: Hello) => void
  onBye: (bye: Bye) => void
  /** After a failed start, or repeated failures: is the session still good? */
  onDoubt: () => void
  random?: () => number
}

/** All of them: one that is left out would be told and never heard. */
const EVENTS = Object.keys({
  frame: 1,
  resync: 1,
  roster: 1,
  units: 1,
  branch: 1,
  participation: 1,
  news: 1,
  points: 1,
  consultation: 1,
  posted: 1,
  notice: 1,
  study: 1,
  reflections: 1,
  microphones: 1,
  sound: 1,
  bye: 1,
} satisfies Record<keyof Events, 1>) as (keyof Events)[]
const DOUBT_AFTER = 2
/** A calm hub has had no news for twice as long, which leaves time for its caches and for the way here. */
const CALM_MS = 5_000

type Handler = (argument: never) => void

export class LiveConnection {
  status: Status = 'stopped'
  /** The last place that was left. Pages that say where the member is wait for it: asked sooner, the hub still has them there. */
  left: Promise<unknown> = Promise.resolve()
  /** No connection is made before this. */
  notBefore?: Promise<unknown>
  /** Takes the next greeting along in a call of its own. Undefined: the hub is still to be greeted. */
  greeter?: (wire: Wire, hello: object) => Promise<Hello | undefined>
  private wire?: Wire
  private attempt = 0
  private generation = 0
  private timer?: ReturnType<typeof setTimeout>
  private bye?: Bye
  private calm = false
  private upAt = 0
  private readonly handlers = new Map<string, Set<Handler>>()
  private readonly ups = new Set<() => void>()
  /** Rooms that were left without the hub having taken note, each with a mark of that one leave. */
  private readonly untoldLeaves = new Map<string, symbol>()

  constructor(private readonly options: ConnectionOptions) {}

  start(): void {
    if (this.status === 'stopped') void this.connect()
  }

  async stop(): Promise<void> {
    this.generation++
    clearTimeout(this.timer)
    const wire = this.wire
    this.wire = undefined
    this.become('stopped')
    await wire?.stop().catch(() => undefined)
  }

  /** The network or the screen came back: no reason to sit out the rest of the wait. */
  hurry(): void {
    if (this.status !== 'offline' || this.bye?.returnAfterMs) return
    clearTimeout(this.timer)
    void this.connect()
  }

  /** The device says that its network went: the socket may not notice for half a minute, the person should at once. */
  drop(): void {
    const wire = this.wire
    if (!wire) return
    this.lost(this.generation)
    void wire.stop().catch(() => undefined)
  }

  /** Another wire of the kind in use, to find out whether the hub can be reached. The caller stops it. */
  async spareWire(): Promise<Wire> {
    return this.options.wire()
  }

  on<K extends keyof Events>(event: K, handler: (argument: Events[K]) => void): () => void {
    const set = this.handlers.get(event) ?? new Set()
    this.handlers.set(event, set.add(handler as Handler))
    return () => set.delete(handler as Handler)
  }

  /** Called each time the connection is live, at once if it is. */
  onUp(handler: () => void): () => void {
    this.ups.add(handler)
    if (this.status === 'live') handler()
    return () => this.ups.delete(handler)
  }

  /** For `onUp`: whether news of gatherings or study items may have been missed since `at`, by this device's clock. */
  missedNews(at: number): boolean {
    return !this.calm || Math.abs(Date.now() - at) > CALM_MS
  }

  /**
   * Reads something that an event keeps up to date. The answer may be older than the events that overtook it, so these
   * come with it. `at`: when it was asked for. `stale`: the connection came up since then, and events before that may have
   * been missed.
   */
  async readDuring<E extends keyof Events, T>(event: E, read: () => Promise<T>, at = Date.now()) {
    const heard: Events[E][] = []
    const wasDown = this.status !== 'live' || (at < this.upAt && this.upAt <= Date.now())
    const off = this.on(event, (it) => void heard.push(it))
    try {
      const answer = await read()
      return { answer, at, heard, stale: wasDown && this.status === 'live' && this.missedNews(at) }
    } finally {
      off()
    }
  }

  invoke<T>(method: string, ...args: unknown[]): Promise<T> {
    if (!this.wire || this.status !== 'live') return Promise.reject(unreachableError())
    return this.wire.invoke(method, ...args) as Promise<T>
  }

  /** For what is worthless later: without a connection it is dropped. */
  send(method: string, ...args: unknown[]): void {
    if (this.status === 'live') this.wire?.send(method, ...args)
  }

  /** Until the hub knows, it keeps the seat as for a dropped phone. So each new connection tells it again. */
  leave(room: string): void {
    const mark = Symbol()
    this.untoldLeaves.set(room, mark)
    this.left = this.invoke<Ack>('Leave', room).then(
      ({ refusal }) => {
        if (refusal && isTransient(refusal)) return
        if (this.untoldLeaves.get(room) === mark) this.untoldLeaves.delete(room)
      },
      () => undefined,
    )
  }

  /** The member is back in the room: a leave that the hub has not heard of no longer holds. */
  stay(room: string): void {
    this.untoldLeaves.delete(room)
  }

  private async connect(): Promise<void> {
    const generation = ++this.generation
    this.bye = undefined
    this.become('connecting')
    try {
      if (this.notBefore) await this.notBefore
      const wire = await this.options.wire()
      if (generation !== this.generation) return void wire.stop()
      for (const event of EVENTS) wire.on(event, (argument) => this.dispatch(event, argument))
      wire.onclose(() => this.lost(generation))
      this.wire = wire
      await wire.start()
      const ask = this.options.hello()
      const hello = (await this.greeter?.(wire, ask)) ?? ((await wire.invoke('Hello', ask)) as Hello)
      if (generation !== this.generation) return void wire.stop()
      // A busy hub answers with a refusal.
      if ('refusal' in hello) throw unreachableError()
      if (hello.pulseMs) wire.expect?.(hello.pulseMs)
      this.attempt = 0
      this.calm = hello.calm ?? false
      this.upAt = Date.now()
      this.options.onHello(hello)
      this.become('live')
      for (const room of this.untoldLeaves.keys()) this.leave(room)
      for (const up of this.ups) up()
    } catch (error) {
      // Without a wire, no handler has run: its script did not load, or the browser refused the socket.
      if (this.wire) reportBug(error)
      void this.wire?.stop().catch(() => undefined)
      this.lost(generation)
    }
  }

  private dispatch(event: string, argument: never): void {
    if (event === 'bye') {
      this.bye = argument as Bye
      this.options.onBye(this.bye)
    }
    for (const handler of this.handlers.get(event) ?? []) {
      try {
        handler(argument)
      } catch (error) {
        reportBug(error)
      }
    }
    // Going at once lets a hub that restarts close down without waiting for us.
    if (event === 'bye') this.drop()
  }

  private lost(generation: number): void {
    if (generation !== this.generation) return
    this.generation++
    this.wire = undefined
    const code = this.bye?.code
    if (code === 'signed-out' || code === 'too-many-connections') return this.become('stopped')
    this.become('offline')
    if (++this.attempt >= DOUBT_AFTER || !this.upAt) this.options.onDoubt()
    const wait = backoff(
      this.attempt,
      this.bye?.returnAfterMs ?? undefined,
      this.options.random ?? Math.random,
    )
    this.timer = setTimeout(() => void this.connect(), wait)
  }

  private become(status: Status): void {
    this.status = status
    this.options.onStatus(status)
  }
}
