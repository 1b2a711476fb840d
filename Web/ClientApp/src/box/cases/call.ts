import { isRefusal, RefusedError, UNCONFIRMED, UNEXPECTED, UNREACHABLE } from '@/shared/api/refusal'

const STORES = /\/(send|add|step)$/

/** A POST that no cache keeps and that says nothing of the page it came from. Without cookies, unless they are asked for. */
export async function call<T = undefined>(
  path: string,
  body: object,
  headers: Record<string, string> = {},
  credentials: RequestCredentials = 'omit',
): Promise<T> {
  const isFile = body instanceof Blob
  const response = await fetch(path, {
    method: 'POST',
    headers: {
      'X-Hub-Client': '1',
      ...(isFile ? {} : { 'Content-Type': 'application/json' }),
      ...headers,
    },
    body: isFile ? body : JSON.stringify(body),
    credentials,
    cache: 'no-store',
    // With no referrer at all, some browsers also hide the origin, which the hub checks.
    referrerPolicy: 'strict-origin',
  }).catch(() => Promise.reject(new RefusedError(STORES.test(path) ? UNCONFIRMED : { ...UNREACHABLE }, 0)))
  const answer: unknown = await response.json().catch(() => undefined)
  if (!response.ok) throw new RefusedError(isRefusal(answer) ? answer : UNEXPECTED, response.status)
  return answer as T
}
