import type { paths } from './schema'

/**
 * Calls name their route as the hub's own document does (`openapi.json`), and are checked against it: what fills the
 * braces and the query, what is sent, what is answered.
 */
type Method = 'get' | 'post' | 'delete'
export type Route<M extends Method> = {
  [P in keyof paths]: paths[P][M] extends { responses: unknown } ? P : never
}[keyof paths]
type In<O, K extends 'path' | 'query'> = O extends { parameters: { [k in K]?: infer V } }
  ? [Exclude<V, undefined>] extends [never]
    ? unknown
    : Exclude<V, undefined>
  : never
/** Parts of the query that are empty are left out. */
type Parts<O> = In<O, 'path'> & { [K in keyof In<O, 'query'>]?: In<O, 'query'>[K] | null | '' }
export type Rest<O> = Partial<Parts<O>> extends Parts<O> ? [parts?: Parts<O>] : [parts: Parts<O>]
export type Body<O> = O extends { requestBody?: { content: { 'application/json': infer B } } } ? B : object
/** What a route is sent. */
export type Asked<P extends Route<'post'>> = Body<paths[P]['post']>
type Json<R> = R extends { content: { 'application/json': infer A } } ? A : undefined
export type Answer<O> = O extends { responses: infer R } ? Json<R[keyof R & (200 | 201 | 204)]> : never

export type GetRoute = Route<'get'>
export type GetParts<P extends GetRoute> = Rest<paths[P]['get']>
export type GetAnswer<P extends GetRoute> = Answer<paths[P]['get']>

export function fill(route: string, parts: object = {}): string {
  const search = new URLSearchParams()
  for (const [name, value] of Object.entries(parts)) {
    const hole = `{${name}}`
    if (route.includes(hole)) route = route.replace(hole, encodeURIComponent(value))
    else if (value != null && value !== '') search.set(name, value)
  }
  const text = String(search)
  return text ? `${route}?${text}` : route
}

/** The address of what is not fetched as JSON. */
export const link = <P extends Route<'get'> | Route<'post'>>(
  route: P,
  ...[parts]: Rest<paths[P]['get'] | paths[P]['post']>
) => fill(route, parts)
