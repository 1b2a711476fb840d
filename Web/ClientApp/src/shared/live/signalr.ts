import type { Wire } from './connection'

/**
 * SignalR's JSON protocol over a bare WebSocket, as far as the hub speaks it (ADR 6). Without negotiation no sticky
 * sessions are needed.
 */
const END = '\u001e'
const [INVOCATION, COMPLETION, PING, CLOSE] = [1, 3, 6, 7]
const PING_MS = 15_000
const SILENCE_MS = 30_000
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

function connect(): Wire & { ended: () => boolean } {
  const socket = new WebSocket(`${location.origin.replace('http', 'ws')}/hub`)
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

  function send(message: object): void {
    socket.send(JSON.stringify(message) + END)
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
    if (said.error) calls.get(id)?.reject(new Error(said.error))
    else calls.get(id)?.resolve(said.result)
    calls.delete(id)
  }

  /** Waits for nobody: over a dead network the socket takes long to close. */
  function end(): void {
    if (ended) return
    ended = true
    clearTimeout(ping)
    clearTimeout(silence)
    socket.onopen = socket.onmessage = null
    socket.close()
    for (const call of calls.values()) call.reject(new Error('offline'))
    closed?.()
  }

  socket.onopen = () => send({ protocol: 'json', version: 1 })
  socket.onclose = end
  socket.onmessage = ({ data }: MessageEvent<string>) => {
    clearTimeout(silence)
    silence = setTimeout(end, SILENCE_MS)
    // In a hidden tab, a timer that only timers have set runs once a minute: too seldom for the hub.
    pingLater()
    for (const text of data.split(END)) {
      try {
        if (text && !ended) hear(JSON.parse(text) as Said)
      } catch {
        // A handler that fails must not cost the answers that came in the same frame.
      }
    }
  }

  return {
    start: async () => void (await started),
    stop: async () => end(),
    async invoke(target, ...args) {
      if (ended) throw new Error('offline')
      const invocationId = String(++lastId)
      send({ type: INVOCATION, invocationId, target, arguments: args })
      return answerTo(invocationId)
    },
    on: (event, handler) => void handlers.set(event, handler),
    onclose: (handler) => void (closed = handler),
    ended: () => ended,
  }
}

let ahead: ReturnType<typeof connect> | undefined

/** Connects while the app is still on its way, which saves it two round trips. */
export function openAhead(): void {
  ahead = connect()
}

export function openWire(): Wire {
  const wire = ahead?.ended() === false ? ahead : connect()
  ahead = undefined
  return wire
}
