import { fill, type Answer, type Body, type Rest, type Route } from './addresses'
import { deliver } from './commands/deliver'
import { describeFile, sendJson, type MakingRoute } from './commands/overHttp'
import { call, exchange, isFile } from './exchange'
import type { paths } from './schema'

export { link, type Asked, type GetAnswer, type GetParts, type GetRoute } from './addresses'
export { call, listenForRefusals, parse, refuse } from './exchange'
export { askedAt, get, getTogether, readAhead, waitingReads } from './reads'

type PostAnswer<P extends Route<'post'>> = P extends MakingRoute
  ? Made<Answer<paths[P]['post']>>
  : Answer<paths[P]['post']>
type Made<A> = (A extends object ? A : unknown) & { id: string }

/** Adds the command's id, and the `id` of what it makes. A file is sent as it is: `storeFile` makes it a command. */
export function post<P extends Route<'post'>>(
  route: P,
  body: Body<paths[P]['post']>,
  ...[parts]: Rest<paths[P]['post']>
): Promise<PostAnswer<P>> {
  const path = fill(route, parts)
  const send = (it: object) => exchange('POST', path, it)
  return (
    !body || isFile(body) ? call('POST', path, body) : sendJson(route, path, body as object, send)
  ) as Promise<PostAnswer<P>>
}

export function storeFile<P extends Route<'post'>>(
  route: P,
  file: Blob | FormData,
  ...[parts]: Rest<paths[P]['post']>
): Promise<PostAnswer<P>> {
  const send = (requestId: string) => exchange('POST', fill(route, { ...parts, requestId }), file)
  return deliver({ place: fill(route, parts), content: describeFile(file), isFile: true, send }) as Promise<
    PostAnswer<P>
  >
}

export const del = <P extends Route<'delete'>>(route: P, ...[parts]: Rest<paths[P]['delete']>) =>
  call('DELETE', fill(route, parts)) as Promise<Answer<paths[P]['delete']>>
