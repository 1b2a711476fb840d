import { RefusedError, UNEXPECTED, UNREACHABLE } from '@/shared/api/refusal'
import { unreachable } from '@/shared/api/unreachable'
import type { Ack } from '@/shared/api/wire'
import type { LiveConnection } from './connection'

/** A hub method that answers an acknowledgement: resolves once it is committed, throws the refusal otherwise. */
export async function command(connection: LiveConnection, method: string, ...args: unknown[]): Promise<Ack> {
  let ack: Ack
  try {
    ack = await connection.invoke<Ack>(method, ...args)
  } catch {
    throw new RefusedError({ ...UNREACHABLE }, 0)
  }
  unreachable.value = undefined
  if (!ack.ok) throw new RefusedError(ack.refusal ?? UNEXPECTED, 0)
  return ack
}
