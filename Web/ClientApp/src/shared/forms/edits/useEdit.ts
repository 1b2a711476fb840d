import { RefusedError, isDoubtful, refusalOf } from '@/shared/api/refusal'
import { choose, clashOf, type Field } from './clashes'
import { appended, copyOf, pick, same, type Values } from './values'

export { fieldsUnder } from './clashes'

type Holding<K extends string> = { [name in K]?: unknown }

/**
 * Saves a form that began with stored values, without undoing what somebody else has saved since (docs/api/edits.md).
 *
 *     const edit = useEdit({ name: 'agencies.name' })
 *     const form = reactive(edit.begin({ name: props.agency.name }))
 *     const save = () => edit.save(form, (values, was) => post(route, { ...values, was }))
 *
 * @param fields All that the form writes back. Other values, such as a reason, are sent as they are typed.
 * @param latest Reads what is stored, where the refusal does not tell: a route that takes a `version`, or an audited one.
 */
export function useEdit<K extends string>(
  fields: Record<K, Field>,
  latest?: () => Promise<Holding<NoInfer<K>>>,
) {
  const names = Object.keys(fields)
  let start: Values | undefined
  /** Saves that may be stored although no answer came. */
  let unanswered: Values[] = []

  /** Call it when the editor opens. It answers a copy to type in. */
  function begin<T extends Holding<K>>(stored: T): T {
    start = pick(copyOf(stored), names)
    unanswered = []
    return copyOf(stored)
  }

  const sentBefore = (name: string) =>
    unanswered.map((it) => it[name]).filter((it) => !same(it, start![name]))

  function isOwn(name: string, value: unknown): boolean {
    const sent = sentBefore(name)
    return sent.length > 0 && [start![name], ...sent].some((it) => same(it, value))
  }

  /** A field that is put back after a lost answer has to count as changed. */
  function startOf(mine: Values): Values {
    const was = { ...start }
    for (const name of names.filter((it) => same(mine[it], was[it]) && sentBefore(it).length))
      was[name] = sentBefore(name).pop() ?? null
    return was
  }

  /** What is stored, if somebody else's save is the reason for the refusal. */
  async function storedAfter(error: unknown, mine: Values, was: Values): Promise<Values | undefined> {
    if (!(error instanceof RefusedError) || error.status !== 409) return undefined
    const { rule, stored } = error.refusal as { rule: string; stored?: Values }
    if (stored || !latest || /^(request|client)\./.test(rule)) return stored
    const read: Values = await latest()
    if ('version' in mine)
      return read.version === mine.version ? undefined : pick(read, [...names, 'version'])
    return rule === 'edit.clash' && !same(pick(read, names), was) ? pick(read, names) : undefined
  }

  /** Lays `mine` over `theirs`, which becomes `was`. Answers the fields that both have changed. */
  function rebase(mine: Values, was: Values, theirs: Values): string[] {
    const foreign = names.filter((it) => it in theirs && !same(theirs[it], was[it]) && !isOwn(it, theirs[it]))
    for (const name of foreign.filter((it) => same(mine[it], was[it]))) mine[name] = theirs[name] ?? undefined
    const grown: Values = {}
    for (const name of foreign.filter((it) => fields[it as K][2] === 'grows')) {
      const listOf = (values: Values) => (values[name] ?? []) as unknown[]
      grown[name] = appended(listOf(mine), listOf(was), listOf(theirs))
      mine[name] = grown[name] ?? mine[name]
    }
    const { version, ...values } = theirs
    if ('version' in theirs) mine.version = version
    Object.assign(was, values)
    return foreign.filter((it) => !grown[it] && !same(mine[it], theirs[it]))
  }

  /** Never changes `typed`. Answers nothing where the person gave up all their changes for the stored values. */
  async function save<T extends Holding<K>, R>(
    typed: T,
    send: (values: T, was?: Values) => Promise<R>,
  ): Promise<R | undefined> {
    if (!start) return send(typed)
    const [sent, mine]: [Values, Values] = [copyOf(typed), copyOf(typed)]
    const was = startOf(mine)
    for (;;) {
      try {
        return await send({ ...mine } as T, { ...was })
      } catch (error) {
        if (isDoubtful(refusalOf(error))) unanswered.push(sent)
        const theirs = await storedAfter(error, mine, was)
        if (!theirs) throw error
        const clashes = rebase(mine, was, theirs).map((it) =>
          clashOf(it, fields[it as K], mine[it], theirs[it]),
        )
        const yielded = clashes.length ? await choose(clashes) : []
        if (!yielded) throw error
        for (const name of yielded) mine[name] = theirs[name] ?? undefined
        if (yielded.length && same(pick(mine, names), was)) return undefined
      }
    }
  }

  /** For a form that stays open: the fields that have not been changed here take over what is stored now. */
  function follow(typed: Holding<K>, stored: Holding<K>): void {
    const mine = pick(typed, names)
    const untouched = names.filter((it) => same(mine[it], start![it]) && !sentBefore(it).length)
    for (const target of [typed, start!]) Object.assign(target, copyOf(pick(stored, untouched)))
  }

  return { begin, save, follow }
}
