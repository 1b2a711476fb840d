/** Ids and the program's own words, which would tell a person nothing. */
const NOT_TYPED = /^[a-z][\w.-]*$|^[\w-]{16,}$/

const isRecord = (it: unknown): it is Record<string, unknown> =>
  !!it && typeof it === 'object' && !Array.isArray(it)

/** The texts, dates and amounts of one version of a command that another version does not have. */
export function differences(one: unknown, other: unknown, field = ''): string[] {
  if (isRecord(one))
    return Object.keys(one).flatMap((key) =>
      differences(one[key], isRecord(other) ? other[key] : undefined, key),
    )
  if (one === other) return []
  if (typeof one === 'number') return /(^f|F)en$/.test(field) ? [`¥${(one / 100).toFixed(2)}`] : []
  return typeof one === 'string' && one && !NOT_TYPED.test(one) ? [one] : []
}
