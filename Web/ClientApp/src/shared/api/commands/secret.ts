import { requestId } from '@/shared/live/ids'
import { isDoubtful, refusalOf } from '../refusal'

/** For confidential reports, which leave nothing on the device: an id stays in memory until the hub has answered for certain. */
export function idInMemory(): <T>(send: (requestId: string) => Promise<T>) => Promise<T> {
  let id = requestId()
  return async (send) => {
    try {
      const answer = await send(id)
      id = requestId()
      return answer
    } catch (error) {
      if (!isDoubtful(refusalOf(error))) id = requestId()
      throw error
    }
  }
}
