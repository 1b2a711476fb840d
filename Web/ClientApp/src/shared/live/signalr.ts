import { toJson } from '@/shared/api/exchange'
import { PAGE_FAULT, RefusedError, unreachableError, reportBug } from '@/shared/api/refusal'
import { openSocket, prefersPolling, type OpenChannel } from './channel'
import type { Wire } from './connection'

/** SignalR's JSON protocol, as far as the hub speaks it (ADR 6). */
const END = '\u001e'
const [INVOCATION, COMPLETION, PING, CLOSE] = [1, 3, 6, 7]
const PING_MS = 15_000
const SILENCE_MS = 30_000
/** Where the hub has a pulse, so many missed beats end the connection. */
const PULSES = 2.5
/** Over a slow network their answers take long, and nothing else gets through meanwhile. */
const LARGE = /^(Arrive|Join|Watch|Replay)$/
/** The answer to the handshake has no id. It is awaited like that of a call. */
const HANDSHAKE = ''

interface Said {
  type?: number
  invocationId?: string
  target: string
  arguments: never[]
  result?: unknown
  error?: string
}

export function connect(open: OpenChannel): Wire & { ended: () => boolean } {
  const channel = open(() => send({ protocol: 'json', version: 1 }), receive, end)
  const handlers = new Map<string, (argument: never) => void>()
  const calls = new Map<string, { resolve: (result: unknown) => void; reject: (error: Error) => void }>()
  const answerTo = (id: string) => new Promise((resolve, reject) => calls.set(id, { resolve, reject }))
  const started = answerTo(HANDSHAKE)
  // Whoever starts the wire hears of a failure.
  started.catch(() => undefined)
  let closed: (() => void) | undefined
  let ended = false
  let lastId = 0
  let sentAt = 0
  let ping: ReturnType<typeof setTimeout> | undefined
  let silence = setTimeout(end, SILENCE_MS)
  let patience = SILENCE_MS
  let large = 0

  function listen(): void {
    clearTimeout(silence)
    if (!ended) silence = setTimeout(end, large ? SILENCE_MS : patience)
  }

  function send(message: object): void {
    channel.send(toJson(message) + END)
    sentAt = performance.now()
    pingLater()
  }

  function pingLater(): void {
    clearTimeout(ping)
    ping = setTimeout(() => send({ type: PING }), sentAt + PING_MS - performance.now())
  }

  function hear(said: Said): void {
    if (said.type === CLOSE) return end()
    if (said.type === INVOCATION) return handlers.get(said.target)?.(said.arguments[0]!)
    if (said.type && said.type !== COMPLETION) return
    const id = said.invocationId ?? HANDSHAKE
    if (said.error)
      calls.get(id)?.reject(Object.assign(new RefusedError(PAGE_FAULT, 400), { message: said.error }))
    else calls.get(id)?.resolve(said.result)
    calls.delete(id)
  }

  /** Waits for nobody: over a dead network the socket takes long to close. */
  function end(): void {
    if (ended) return
    ended = true
    clearTimeout(ping)
    clearTimeout(silence)
    channel.close()
    for (const call of calls.values()) call.reject(unreachableError())
    closed?.()
  }

  function receive(data: string | ArrayBuffer): void {
    if (ended) return
    listen()
    // In a hidden tab, a timer that only timers have set runs once a minute: too seldom for the hub.
    pingLater()
    if (typeof data !== 'string') return handlers.get('sound')?.(data as never)
    for (const text of data.split(END)) {
      try {
        if (text && !ended) hear(JSON.parse(text) as Said)
      } catch (error) {
        // A handler that fails must not cost the answers that came in the same frame.
        reportBug(error)
      }
    }
  }

  return {
    start: async () => void (await started),
    stop: async () => end(),
    async invoke(target, ...args) {
      if (ended) throw unreachableError()
      const invocationId = String(++lastId)
      send({ type: INVOCATION, invocationId, target, arguments: args })
      if (!LARGE.test(target)) return answerTo(invocationId)
      large++
      listen()
      return answerTo(invocationId).finally(() => {
        large--
        listen()
      })
    },
    expect(pulseMs) {
      patience = pulseMs * PULSES
      listen()
    },
    send: (target, ...args) => ended || send({ type: INVOCATION, target, arguments: args }),
    on: (event, handler) => void handlers.set(event, handler),
    onclose: (handler) => void (closed = handler),
    ended: () => ended,
  }
}

let ahead: ReturnType<typeof connect> | undefined

/** Connects while the app is still on its way, which saves it two round trips. */
export function openAhead(): void {
  if (!prefersPolling()) ahead = connect(openSocket)
}

export function openWire(): Wire {
  const wire = ahead?.ended() === false ? ahead : connect(openSocket)
  ahead = undefined
  return wire
}
