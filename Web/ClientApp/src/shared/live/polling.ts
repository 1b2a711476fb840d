import { openSocket, preferPolling, type OpenChannel } from './channel'
import type { Wire } from './connection'
import { connect } from './signalr'

const TRY_SOCKET_MS = 60_000
/** In characters, of which one may take three bytes. */
const MAX_BODY = 10_000
const REQUEST: RequestInit = { headers: { 'X-Hub-Client': '1' }, cache: 'no-store' }

/** SignalR's long polling. Any failure ends it, and the room resumes as after a broken socket. */
const openRequests: OpenChannel = (opened, heard, ended) => {
  const stop = new AbortController()
  let path = ''
  let sending: Promise<unknown> = Promise.resolve()
  const unsent: string[] = []

  function takeUnsent(): string {
    let body = unsent.shift()!
    while (unsent.length && body.length + unsent[0]!.length < MAX_BODY) body += unsent.shift()!
    return body
  }

  async function ask(method: string, url: string, body?: string): Promise<string> {
    const response = await fetch(url, { ...REQUEST, method, body, signal: stop.signal })
    // A proxy's own page can come with 200.
    if (response.status !== 200 || response.headers.get('Content-Type')?.includes('html'))
      throw new Error(`${response.status}`)
    return response.text()
  }

  async function listen(): Promise<void> {
    const offer = JSON.parse(await ask('POST', '/hub/negotiate?negotiateVersion=1')) as {
      connectionToken: string
    }
    path = `/hub?id=${offer.connectionToken}`
    await ask('GET', `${path}&n=0`)
    opened()
    for (let n = 1; ; n++) heard(await ask('GET', `${path}&n=${n}`))
  }

  listen().catch(ended)
  addEventListener('pagehide', ended)
  return {
    // One request after the other, or they could overtake each other. Each takes along what has gathered meanwhile.
    send(text) {
      unsent.push(text)
      sending = sending.then(() => (unsent.length ? ask('POST', path, takeUnsent()) : '')).catch(ended)
    },
    close() {
      stop.abort()
      removeEventListener('pagehide', ended)
      if (path) fetch(path, { ...REQUEST, method: 'DELETE', keepalive: true }).catch(() => undefined)
    },
  }
}

/** Polling costs more, so this wire ends once a WebSocket gets through again. */
export function openPolling(): Wire {
  const wire = connect(openRequests)
  const timer = setInterval(() => void trySocket().catch(() => undefined), TRY_SOCKET_MS)

  async function trySocket(): Promise<void> {
    if (wire.ended()) return clearInterval(timer)
    const socket = connect(openSocket)
    await socket.start().finally(socket.stop)
    preferPolling(false)
    await wire.stop()
  }

  return wire
}
