import { RefusedError, UNCONFIRMED, UNEXPECTED, UNREACHABLE, refusalOf } from '../refusal'
import { prompts, type Reply } from './command'

/** Before each repeat. */
const PAUSES_MS = [500, 1_500, 3_000]
/** A request that takes longer may hang for minutes. */
const PATIENCE_MS = 20_000
const LOST = [UNREACHABLE.rule, UNEXPECTED.rule, 'hub.uncertain']

const pause = (ms: number) => new Promise<undefined>((resolve) => setTimeout(resolve, ms))
const never = () => new Promise<never>(() => undefined)

function unlessLost(error: unknown): undefined {
  if (!LOST.includes(refusalOf(error).rule)) throw error
}

/** For what is not repeated unasked: a lost answer leaves it open whether it was stored, and `open` says so. */
export async function sentOnce(send: () => Promise<Reply>, open = UNCONFIRMED): Promise<Reply> {
  const reply = await (navigator.onLine === false ? send() : send().catch(unlessLost))
  if (!reply) throw new RefusedError(open, 0)
  return reply
}

/**
 * Sends, and after a lost answer sends the very same again while the person watches.
 * @param onDoubt Called as soon as it is open whether the command was stored.
 */
export async function confirmed(send: () => Promise<Reply>, onDoubt: () => void): Promise<Reply> {
  if (navigator.onLine === false) return send()
  const first = send().catch(unlessLost)
  const reply = await Promise.race([first, pause(PATIENCE_MS)])
  if (reply) return reply

  onDoubt()
  let isOver = false
  async function repeat() {
    for (const ms of PAUSES_MS) {
      await pause(ms)
      if (isOver) return
      const again = await Promise.race([send().catch(unlessLost), pause(PATIENCE_MS)])
      if (again) return again
    }
  }
  const found = Promise.race([first.then((late) => late ?? never()), repeat()])
  const last = await Promise.race([found, prompts.confirming?.(found) ?? never()]).finally(
    () => (isOver = true),
  )
  if (!last) throw new RefusedError(UNCONFIRMED, 0)
  return last
}
