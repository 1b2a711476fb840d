import { flushPromises } from '@vue/test-utils'
import { afterEach, describe, expect, it } from 'vitest'
import { LiveConnection } from '@/shared/live/connection'
import { RoomSession } from '@/shared/live/roomSession'

const ignore = () => undefined
let leaves: unknown[]
let answerLeave: () => Promise<unknown>
let connection: LiveConnection

async function connect() {
  leaves = []
  answerLeave = async () => ({ ok: true })
  connection = new LiveConnection({
    wire: () => ({
      start: async () => undefined,
      stop: async () => undefined,
      on: ignore,
      send: ignore,
      onclose: ignore,
      invoke(method, room) {
        if (method === 'Hello') return Promise.resolve({})
        if (method !== 'Leave') return new Promise(ignore)
        leaves.push(room)
        return answerLeave()
      },
    }),
    hello: () => ({ pointsSeq: null }),
    onStatus: ignore,
    onHello: ignore,
    onBye: ignore,
    onDoubt: ignore,
  })
  connection.start()
  await flushPromises()
}
async function reconnect() {
  await flushPromises()
  connection.drop()
  connection.hurry()
  await flushPromises()
}
function enter() {
  const session = new RoomSession('g', 'm-1', connection, ignore, ignore, ignore)
  session.start()
  return session
}

describe('leaving a room', () => {
  afterEach(() => connection.stop())

  it('without a connection is told once, over the next', async () => {
    await connect()
    const session = enter()
    connection.drop()
    session.stop()

    await reconnect()
    expect(leaves).toEqual(['g'])
    await reconnect()
    expect(leaves).toEqual(['g'])
  })

  it.each([
    ['the line broke under it', () => Promise.reject(new Error('closed'))],
    ['the hub was busy', async () => ({ ok: false, refusal: { rule: 'hub.busy' } })],
  ])('is told again if %s', async (_, answer) => {
    await connect()
    answerLeave = answer
    enter().stop()

    await reconnect()
    expect(leaves).toEqual(['g', 'g'])
  })

  it('is not told if the member has gone back in', async () => {
    await connect()
    const session = enter()
    connection.drop()
    session.stop()
    enter()

    await reconnect()
    expect(leaves).toEqual([])
  })
})
