import { deliver } from '@/shared/api/commands/deliver'
import { RefusedError, UNEXPECTED } from '@/shared/api/refusal'
import { unreachable } from '@/shared/api/unreachable'
import type { Ack } from '@/shared/api/wire'
import type { LiveConnection } from './connection'

/** The methods that store what somebody typed, and where their client id is put in. */
const ID_AT: Record<string, number> = { Post: 1, Ask: 1, Decide: 1, OpenRound: 1, Edit: 2 }

/** A hub method that answers an acknowledgement: resolves once it is committed, throws the refusal otherwise. */
export function command(connection: LiveConnection, method: string, ...args: unknown[]): Promise<Ack> {
  const at = ID_AT[method]
  if (at === undefined) return invoke(connection, method, args)
  const [before, rest] = [args.slice(0, at), args.slice(at)]
  const under = (clientId: string) =>
    method === 'Post' ? [...before, { ...(rest[0] as object), clientId }] : [...before, clientId, ...rest]
  return deliver({
    place: [method, ...before].join(' '),
    content: rest,
    send: (id) => invoke(connection, method, under(id)).then((answer) => ({ answer, repeat: answer.repeat })),
  }) as Promise<Ack>
}

async function invoke(connection: LiveConnection, method: string, args: unknown[]): Promise<Ack> {
  const ack = await connection.invoke<Ack>(method, ...args)
  unreachable.value = undefined
  if (!ack.ok) throw new RefusedError(ack.refusal ?? UNEXPECTED, 0)
  return ack
}
