import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { openAhead, openWire } from '@/shared/live/signalr'

const END = '\u001e'
let sockets: FakeSocket[]

class FakeSocket {
  sent: string[] = []
  closed = false
  onopen?: () => void
  onclose?: () => void
  onmessage?: (event: { data: string }) => void
  constructor() {
    sockets.push(this)
  }
  send = (text: string) => void this.sent.push(text)
  close = () => void (this.closed = true)
  say = (...all: object[]) => this.onmessage?.({ data: all.map((it) => JSON.stringify(it) + END).join('') })
}

async function started() {
  const wire = openWire()
  const socket = sockets.at(-1)!
  const closed = vi.fn()
  wire.onclose(closed)
  socket.onopen!()
  socket.say({})
  await wire.start()
  return { wire, socket, closed }
}

describe('the wire', () => {
  beforeEach(() => {
    sockets = []
    vi.useFakeTimers()
    vi.stubGlobal('WebSocket', FakeSocket)
  })
  afterEach(() => {
    vi.useRealTimers()
    vi.unstubAllGlobals()
  })

  it('writes the handshake and calls as SignalR does', async () => {
    const { wire, socket } = await started()
    void wire.invoke('Join', 'g', undefined)
    expect(socket.sent).toEqual([
      `{"protocol":"json","version":1}${END}`,
      `{"type":1,"invocationId":"1","target":"Join","arguments":["g",null]}${END}`,
    ])
  })

  it('gives each call its own answer, though a handler before them in the frame fails', async () => {
    const { wire, socket } = await started()
    const heard = vi.fn(() => JSON.parse(''))
    wire.on('news', heard)
    const [one, two] = [wire.invoke('A'), wire.invoke('B')]
    socket.say(
      { type: 1, target: 'news', arguments: [7] },
      { type: 6 },
      { type: 3, invocationId: '2', error: 'unreadable' },
      { type: 3, invocationId: '1', result: 'a' },
    )
    await expect(two).rejects.toThrow('unreadable')
    expect(await one).toBe('a')
    expect(heard).toHaveBeenCalledExactlyOnceWith(7)
  })

  it('ends after five silent seconds where the hub has a pulse, and after thirty elsewhere', async () => {
    const [alone, clustered] = [await started(), await started()]
    clustered.wire.expect!(2_000)
    vi.advanceTimersByTime(4_999)
    clustered.socket.say({ type: 6 })
    vi.advanceTimersByTime(4_999)
    expect(clustered.closed).not.toHaveBeenCalled()
    vi.advanceTimersByTime(1)
    expect(clustered.closed).toHaveBeenCalledOnce()
    vi.advanceTimersByTime(20_000)
    expect(alone.closed).not.toHaveBeenCalled()
    vi.advanceTimersByTime(1)
    expect(alone.closed).toHaveBeenCalledOnce()
  })

  it('waits for a snapshot that takes long over a slow network', async () => {
    const { wire, socket, closed } = await started()
    wire.expect!(2_000)
    const joining = wire.invoke('Join', 'g')
    vi.advanceTimersByTime(29_000)
    socket.say({ type: 3, invocationId: '1', result: 'seated' })
    expect(await joining).toBe('seated')
    vi.advanceTimersByTime(5_000)
    expect(closed).toHaveBeenCalledOnce()
  })

  it('reports the error of a handler', async () => {
    const { wire, socket } = await started()
    const logged = vi.spyOn(console, 'error').mockImplementation(() => undefined)
    wire.on('news', () => JSON.parse(''))
    socket.say({ type: 1, target: 'news', arguments: [7] })
    expect(logged).toHaveBeenCalledExactlyOnceWith(expect.any(SyntaxError))
    logged.mockRestore()
  })

  it('pings while it only listens, and gives up after half a minute of silence', async () => {
    const { socket, closed } = await started()
    vi.advanceTimersByTime(10_000)
    socket.say({ type: 6 })
    vi.advanceTimersByTime(5_000)
    expect(socket.sent.slice(1)).toEqual([`{"type":6}${END}`])
    vi.advanceTimersByTime(24_999)
    expect(closed).not.toHaveBeenCalled()
    vi.advanceTimersByTime(1)
    expect([closed.mock.calls.length, socket.closed, vi.getTimerCount()]).toEqual([1, true, 0])
  })

  it.each([
    ['the hub says so', (socket: FakeSocket) => socket.say({ type: 7 })],
    ['the socket closes', (socket: FakeSocket) => socket.onclose!()],
  ])('fails waiting and later calls when %s', async (_, end) => {
    const { wire, socket, closed } = await started()
    const waiting = wire.invoke('A')
    end(socket)
    await expect(waiting).rejects.toThrow()
    await expect(wire.invoke('B')).rejects.toThrow()
    await wire.stop()
    expect(closed).toHaveBeenCalledOnce()
  })

  it('does not start where the handshake is refused', async () => {
    const wire = openWire()
    sockets[0]!.say({ error: 'no' })
    await expect(wire.start()).rejects.toThrow('no')
  })

  it('takes the socket that was opened ahead once, and not after it has ended', () => {
    openAhead()
    openWire()
    expect(sockets).toHaveLength(1)
    openWire()
    openAhead()
    sockets[2]!.onclose!()
    openWire()
    expect(sockets).toHaveLength(4)
  })
})
