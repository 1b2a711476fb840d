import type { Reply } from './commands/command'
import { deliver } from './commands/deliver'
import { describeFile, sendJson, type MakingRoute } from './commands/overHttp'
import {
  INTERCEPTED,
  RefusedError,
  TOO_LARGE_FOR_PROXY,
  UNEXPECTED,
  isRefusal,
  unreachableError,
} from './refusal'
import type { paths } from './schema'

/**
 * Calls name their route as the hub's own document does (`openapi.json`), and are checked against it: what fills the
 * braces and the query, what is sent, what is answered.
 */
type Method = 'get' | 'post' | 'delete'
type Route<M extends Method> = {
  [P in keyof paths]: paths[P][M] extends { responses: unknown } ? P : never
}[keyof paths]
type In<O, K extends 'path' | 'query'> = O extends { parameters: { [k in K]?: infer V } }
  ? [Exclude<V, undefined>] extends [never]
    ? unknown
    : Exclude<V, undefined>
  : never
/** Parts of the query that are empty are left out. */
type Parts<O> = In<O, 'path'> & { [K in keyof In<O, 'query'>]?: In<O, 'query'>[K] | null | '' }
type Rest<O> = Partial<Parts<O>> extends Parts<O> ? [parts?: Parts<O>] : [parts: Parts<O>]
type Body<O> = O extends { requestBody?: { content: { 'application/json': infer B } } } ? B : object
/** What a route is sent. */
export type Asked<P extends Route<'post'>> = Body<paths[P]['post']>
type Json<R> = R extends { content: { 'application/json': infer A } } ? A : undefined
type Answer<O> = O extends { responses: infer R } ? Json<R[keyof R & (200 | 201 | 204)]> : never

export type GetRoute = Route<'get'>
export type GetParts<P extends GetRoute> = Rest<paths[P]['get']>
export type GetAnswer<P extends GetRoute> = Answer<paths[P]['get']>
type PostAnswer<P extends Route<'post'>> = P extends MakingRoute
  ? Made<Answer<paths[P]['post']>>
  : Answer<paths[P]['post']>
type Made<A> = (A extends object ? A : unknown) & { id: string }

type Listener = (error: RefusedError) => void
const listeners = new Set<Listener>()

/** For sessions, which hear of every refusal: they end on 401. Answers how to stop listening. */
export function listenForRefusals(listener: Listener): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

export function refuse(status: number, body: unknown, retryAfter?: string | null): RefusedError {
  const seconds = Number(retryAfter)
  const error = new RefusedError(
    isRefusal(body) ? body : status === 413 ? TOO_LARGE_FOR_PROXY : status < 500 ? INTERCEPTED : UNEXPECTED,
    status,
    seconds > 0 ? seconds : undefined,
  )
  for (const listener of listeners) listener(error)
  return error
}

/** For each read that still waits for its answer, what sends it again. The first answer counts. */
export const waitingReads = new Set<() => void>()

/** Answers that were asked for before they were needed, alone or as parts of a larger one. Each serves one read. */
export const readAhead = new Map<string, { at: number; answer: Promise<unknown> }>()

/** How old the next read of a route will be: when its answer was asked for, by this device's clock. */
export const askedAt = (route: Route<'get'>) => readAhead.get(route)?.at ?? Date.now()

function hold(path: string, answer: Promise<unknown>): void {
  // Whoever reads it hears of a failure.
  answer.catch(() => undefined)
  readAhead.set(path, { at: Date.now(), answer })
}

/** Asks a route for what it is about to be asked, unless its answer comes another way. */
export function getAhead<P extends Route<'get'>>(
  route: P,
  answer = read(route) as Promise<Answer<paths[P]['get']>>,
) {
  hold(route, answer)
  return answer
}

/** Asks one route for what several are about to be asked. `parts` names the route that each field stands for. */
export function getTogether<P extends Route<'get'>>(
  route: P,
  parts: Partial<Record<keyof Answer<paths[P]['get']>, Route<'get'>>>,
) {
  const whole = read(route) as Promise<Record<string, unknown>>
  for (const [field, path] of Object.entries(parts as Record<string, string>)) {
    const part = whole.then((it) => it[field])
    hold(path, part)
  }
  return whole as Promise<Answer<paths[P]['get']>>
}

function read(path: string): Promise<unknown> {
  const ahead = readAhead.get(path)
  readAhead.delete(path)
  if (ahead) return ahead.answer
  let send: () => void
  return new Promise((resolve, reject) => {
    send = () => void call('GET', path).then(resolve, reject)
    waitingReads.add(send)
    send()
  }).finally(() => waitingReads.delete(send))
}

const ATTEMPTS_WHEN_BUSY = 4
const isFile = (body: unknown) => body instanceof Blob || body instanceof FormData

/** Without types and ids, for the few routes that take headers of their own. */
export async function call(
  method: string,
  path: string,
  body?: unknown,
  own?: Record<string, string>,
): Promise<unknown> {
  return (await exchange(method, path, body, own)).answer
}

async function exchange(
  method: string,
  path: string,
  body?: unknown,
  own?: Record<string, string>,
  attempt = 1,
): Promise<Reply> {
  const headers: Record<string, string> = { Accept: 'application/json', ...own }
  if (method !== 'GET') headers['X-Hub-Client'] = '1'
  if (body !== undefined && !isFile(body)) headers['Content-Type'] = 'application/json'
  let response: Response
  let text: string
  try {
    response = await fetch(path, {
      method,
      headers,
      credentials: 'same-origin',
      cache: 'no-store',
      body: isFile(body) ? body : toJson(body),
    })
    text = await response.text()
  } catch {
    throw unreachableError()
  }
  const answer = parse(text)
  // A busy hub has changed nothing, so any request can be sent again.
  if (isRefusal(answer) && answer.rule === 'hub.busy' && attempt < ATTEMPTS_WHEN_BUSY) {
    const seconds = Number(response.headers.get('Retry-After')) + attempt * Math.random()
    await new Promise((resolve) => setTimeout(resolve, seconds * 1_000))
    return exchange(method, path, body, own, attempt + 1)
  }
  if (!response.ok || /^\s*</.test(text))
    throw refuse(response.status, answer, response.headers.get('Retry-After'))
  return { answer, repeat: response.headers.get('X-Hub-Repeat') }
}

/** Half a character, which a cut text can end in, would make the whole request unreadable. */
export const toJson = (value: unknown): string =>
  JSON.stringify(value, (_, it: unknown) =>
    typeof it === 'string' ? it.replace(/[\ud800-\udfff]/gu, '\ufffd') : it,
  )

export function parse(text: string): unknown {
  if (!text) return undefined
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

function fill(route: string, parts: object = {}): string {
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
export const get = <P extends Route<'get'>>(route: P, ...[parts]: Rest<paths[P]['get']>) =>
  read(fill(route, parts)) as Promise<Answer<paths[P]['get']>>

const STRICT = { 'X-Hub-Strict': '1' }

/** Adds the command's id, and the `id` of what it makes. A file is sent as it is: `storeFile` makes it a command. */
export function post<P extends Route<'post'>>(
  route: P,
  body: Body<paths[P]['post']>,
  ...[parts]: Rest<paths[P]['post']>
): Promise<PostAnswer<P>> {
  const path = fill(route, parts)
  const send = (it: object, isStrict = false) => exchange('POST', path, it, isStrict ? STRICT : {})
  return (
    !body || isFile(body) ? call('POST', path, body) : sendJson(route, path, body as object, send)
  ) as Promise<PostAnswer<P>>
}

export function storeFile<P extends Route<'post'>>(
  route: P,
  file: Blob | FormData,
  ...[parts]: Rest<paths[P]['post']>
): Promise<PostAnswer<P>> {
  const send = (requestId: string) => exchange('POST', fill(route, { ...parts, requestId }), file, STRICT)
  return deliver({ place: fill(route, parts), content: describeFile(file), isFile: true, send }) as Promise<
    PostAnswer<P>
  >
}

export const del = <P extends Route<'delete'>>(route: P, ...[parts]: Rest<paths[P]['delete']>) =>
  call('DELETE', fill(route, parts)) as Promise<Answer<paths[P]['delete']>>
