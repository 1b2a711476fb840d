import { isTransient, refusalOf, UNREACHABLE } from '@/shared/api/refusal'

/** Together longer than a cluster takes to get over a fault. */
const PAUSES_MS = [1000, 2000, 2000, 4000, 6000]

/** Sends a ballot again while the hub is busy or the connection is coming back. Its id makes it count once. */
export async function deliver<T>(send: () => Promise<T>): Promise<T> {
  for (const pause of PAUSES_MS) {
    try {
      return await send()
    } catch (error) {
      const refusal = refusalOf(error)
      // A new connection has no seat until it has joined the room again.
      const isReconnecting = [UNREACHABLE.rule, 'gathering.not-inside'].includes(refusal.rule)
      if (!navigator.onLine || !(isTransient(refusal) || isReconnecting)) throw error
    }
    await new Promise((resolve) => setTimeout(resolve, pause))
  }
  return send()
}
