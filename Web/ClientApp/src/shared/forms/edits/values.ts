export type Values = Record<string, unknown>

export const copyOf = <T>(values: T): T => JSON.parse(JSON.stringify(values)) as T

/** One spelling for what the hub stores alike: texts are trimmed, and what is empty or false is absent. */
function plain(value: unknown): unknown {
  if (typeof value === 'string') return value.trim() || undefined
  if (value == null || value === false) return undefined
  if (typeof value !== 'object') return value
  const parts = Object.entries(value)
    .map(([name, it]) => [name, plain(it)] as const)
    .filter(([, it]) => it !== undefined)
  if (!parts.length) return undefined
  return Array.isArray(value) ? parts.map(([, it]) => it) : parts.sort(([a], [b]) => (a < b ? -1 : 1))
}

export const same = (one: unknown, other: unknown): boolean =>
  JSON.stringify(plain(one)) === JSON.stringify(plain(other))

/** The stored list with my additions after it. Nothing if I did more than add at the end. */
export function appended(mine: unknown[], was: unknown[], stored: unknown[]): unknown[] | undefined {
  if (!same(mine.slice(0, was.length), was)) return undefined
  return [...stored, ...mine.slice(was.length).filter((it) => !stored.some((other) => same(it, other)))]
}

/** Only these fields. An absent one is null, so that it is sent. */
export const pick = (values: Values, names: string[]): Values =>
  Object.fromEntries(names.map((name) => [name, values[name] ?? null]))

/** For a route that leaves alone what is not sent. */
export function onlyChanged<T extends Values>(values: T, was: Values): Partial<T> & { was: Values } {
  const names = Object.keys(was).filter((it) => !same(values[it], was[it]))
  return { ...(pick(values, names) as Partial<T>), was: pick(was, names) }
}
