import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { Watchdog } from '@/member/gatherings/voice/watchdog'
import { LiveConnection } from '@/shared/live/connection'
import { connect } from '@/shared/live/signalr'

const ROUND_TRIP_MS = 200
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms)

async function inCall(isNeeded = true, listeners = 1) {
  const hub = { pausedUntil: 0, isReachable: true, sockets: [] as { isDead: boolean; calls: number }[] }
  const wire = () =>
    connect((opened, heard) => {
      const socket = { isDead: !hub.isReachable, calls: 0 }
      hub.sockets.push(socket)
      setTimeout(opened, 2 * ROUND_TRIP_MS)
      return {
        close: () => (socket.isDead = true),
        send(text) {
          const { invocationId, target } = JSON.parse(text.slice(0, -1))
          if (target === 'Heard') socket.calls++
          const delay = ROUND_TRIP_MS + Math.max(0, hub.pausedUntil - Date.now())
          setTimeout(() => socket.isDead || heard(JSON.stringify({ invocationId, result: {} })), delay)
        },
      }
    })
  const [onHello, stalled, recovered, ignore] = [vi.fn(), vi.fn(), vi.fn(), vi.fn()]
  const hello = () => ({ pointsSeq: null })
  const connection = new LiveConnection({
    wire,
    hello,
    onHello,
    onStatus: ignore,
    onBye: ignore,
    onDoubt: ignore,
  })
  connection.start()
  await pass(1_000)
  const watchdog = new Watchdog(connection, {
    isNeeded: () => isNeeded,
    listeners: () => listeners,
    stalled,
    recovered,
  })
  return { hub, watchdog, onHello, stalled, recovered }
}

describe("a call's socket", () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  it.each([0, 700, 1_100, 1_300])(
    'that dies after %i ms is reported within 3 s and replaced within 5 s',
    async (ms) => {
      const { hub, onHello, stalled } = await inCall()
      await pass(ms)
      hub.sockets[0]!.isDead = true

      await pass(3_000)
      expect(stalled).toHaveBeenCalledOnce()
      await pass(2_000)
      expect(onHello).toHaveBeenCalledTimes(2)
    },
  )

  it('is tested less often in a crowd, and outlasts a pause of the hub without a second one', async () => {
    const { hub, stalled } = await inCall(true, 2_000)
    hub.pausedUntil = Date.now() + 7_000
    await pass(10_000)

    expect(hub.sockets).toEqual([{ isDead: false, calls: 1 }])
    expect(stalled).not.toHaveBeenCalled()
  })

  it('is replaced soon after a longer outage', async () => {
    const { hub, onHello } = await inCall()
    hub.sockets[0]!.isDead = true
    hub.isReachable = false
    await pass(15_000)
    hub.isReachable = true

    await pass(5_000)
    expect(onHello).toHaveBeenCalledTimes(2)
  })

  it('is kept when the hub only pauses', async () => {
    const { hub, onHello, stalled, recovered } = await inCall()
    hub.pausedUntil = Date.now() + 7_000

    await pass(20_000)
    for (const told of [stalled, recovered, onHello]) expect(told).toHaveBeenCalledOnce()
  })

  it('is asked nothing while sound arrives, or while the sound is off', async () => {
    const off = await inCall(false)
    const fed = await inCall()
    setInterval(() => fed.watchdog.feed(), 360)

    await pass(10_000)
    expect([fed.hub.sockets[0]!.calls, off.hub.sockets[0]!.calls]).toEqual([0, 0])
  })
})
