import type { Reply } from './commands/command'
import {
  INTERCEPTED,
  RefusedError,
  TOO_LARGE_FOR_PROXY,
  UNEXPECTED,
  isRefusal,
  unreachableError,
} from './refusal'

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

/** Called after each request that may have changed something. */
export const afterWriting = new Set<() => void>()

const ATTEMPTS_WHEN_BUSY = 4
export const isFile = (body: unknown) => body instanceof Blob || body instanceof FormData

/** Without types and ids, for the few routes that take headers of their own. */
export async function call(
  method: string,
  path: string,
  body?: unknown,
  own?: Record<string, string>,
): Promise<unknown> {
  return (await exchange(method, path, body, own)).answer
}

export async function exchange(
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
  if (method !== 'GET') afterWriting.forEach((it) => it())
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
