import { call } from '@/shared/api/exchange'
import { get, waitingReads } from '@/shared/api/reads'
import type { RefusedError } from '@/shared/api/refusal'
import type { Me } from '@/shared/api/wire'

/** The gathering by whose link this page was opened. */
export const linkedRoom: string | undefined = /^\/room\/(g-[\w-]+)/.exec(location.pathname)?.[1]

/** The hub answers within twenty seconds, once the connection has had its own turn. */
const ASK_AGAIN_MS = 30_000

/** Resolves when the hub has time for this page's socket. Throws what `/api/me` would. */
export async function waitForTurn(id: string): Promise<Me> {
  for (;;) {
    const lost = setInterval(() => waitingReads.forEach((send) => send()), ASK_AGAIN_MS)
    try {
      const { me } = await get('/api/gatherings/{id}/entrance', { id })
      if (me) return me
    } catch (error) {
      if ((error as RefusedError).status === 401) throw error
      // The member has to set a password first.
      return call('GET', '/api/me') as Promise<Me>
    } finally {
      clearInterval(lost)
    }
  }
}
