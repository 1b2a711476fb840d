import { flushPromises } from '@vue/test-utils'
import { afterEach, describe, expect, it } from 'vitest'
import { unreachableError } from '@/shared/api/refusal'
import { Arrival } from '@/shared/live/arrival'
import { LiveConnection } from '@/shared/live/connection'

const ignore = () => undefined
const SEATED = {
  ok: true,
  listening: true,
  hello: { serverAt: 5 },
  you: { since: 5 },
  snapshot: { counts: { expected: 2_000 } },
}
let connection: LiveConnection

async function arrive(answer: () => Promise<unknown>) {
  const calls: string[] = []
  const events = new Map<string, (argument: unknown) => void>()
  connection = new LiveConnection({
    wire: () => ({
      start: async () => undefined,
      stop: async () => undefined,
      on: (event, handler) => void events.set(event, handler as never),
      send: ignore,
      onclose: ignore,
      invoke(method) {
        calls.push(method)
        return method === 'Arrive' ? answer() : Promise.resolve({})
      },
    }),
    hello: () => ({ pointsSeq: null }),
    onStatus: ignore,
    onHello: ignore,
    onBye: ignore,
    onDoubt: ignore,
  })
  const arrival = new Arrival('g', connection, true)
  connection.start()
  await flushPromises()
  return { arrival, calls, events }
}
async function reconnect() {
  connection.drop()
  connection.hurry()
  await flushPromises()
}

describe('arriving in a meeting', () => {
  afterEach(() => connection.stop())

  it('takes one call, and hands on what was heard before the page could play', async () => {
    const { arrival, calls, events } = await arrive(async () => SEATED)
    expect(arrival.take()).toBe(SEATED)
    events.get('microphones')!({ g: 'g', open: [{ number: 1 }] })
    events.get('sound')!(new ArrayBuffer(60))
    events.get('sound')!(btoa('12345'))

    expect([connection.status, calls]).toEqual(['live', ['Arrive']])
    expect(arrival.takeSound()).toEqual({ open: [{ number: 1 }], bytes: 65 })
    expect(arrival.takeSound()).toBeUndefined()
  })

  it('still greets the hub where the room refuses', async () => {
    const refused = { ok: false, refusal: { rule: 'request.not-found' } }
    const { arrival, calls } = await arrive(async () => refused)

    expect([connection.status, calls, arrival.take()]).toEqual(['live', ['Arrive', 'Hello'], refused])
  })

  it('leaves the room to join by itself after a lost answer', async () => {
    const { arrival, calls } = await arrive(() => Promise.reject(unreachableError()))
    await reconnect()

    expect([connection.status, calls, arrival.take()]).toEqual(['live', ['Arrive', 'Hello'], undefined])
  })

  it('claims no sound for the seat of a later connection', async () => {
    const { arrival } = await arrive(async () => SEATED)
    await arrival.take()
    await reconnect()

    expect([arrival.take(), arrival.takeSound()]).toEqual([undefined, undefined])
  })
})
