// Apart from `http.ts`, so that `early.ts` does not wait for the code that sends commands.
import { fill, type Answer, type Rest, type Route } from './addresses'
import { call } from './exchange'
import type { paths } from './schema'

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

export const get = <P extends Route<'get'>>(route: P, ...[parts]: Rest<paths[P]['get']>) =>
  read(fill(route, parts)) as Promise<Answer<paths[P]['get']>>
