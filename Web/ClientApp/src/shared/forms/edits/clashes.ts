import { shallowRef } from 'vue'
import { i18n } from '@/shared/i18n/translate'

/**
 * The key of a field's name, and how to say a value that is more than texts, numbers or yes and no. `grows` marks a list
 * where what this person only added at the end goes after what is stored, without a question.
 */
export type Field =
  | string
  | [label: string | (() => string), say?: (value: never) => unknown, grows?: 'grows']

/** A field that two people have changed, in words. */
export interface Clash {
  name: string
  label: string
  mine: string
  theirs: string
}

/** What `ClashSheet` shows. */
export const question = shallowRef<{ clashes: Clash[]; answer: (yielded?: string[]) => void }>()

/** Answers the fields in which the stored value is to stay, or nothing if the person goes back to the form. */
export function choose(clashes: Clash[]): Promise<string[] | undefined> {
  return new Promise<string[] | undefined>((answer) => (question.value = { clashes, answer })).finally(
    () => (question.value = undefined),
  )
}

function wordsOf(value: unknown, between = '\n'): string {
  if (typeof value === 'boolean') return i18n.global.t(value ? 'clash.yes' : 'clash.no')
  if (!value || typeof value !== 'object') return String(value ?? '')
  return Object.values(value)
    .map((it) => wordsOf(it, ' · '))
    .filter(Boolean)
    .join(between)
}

export function clashOf(name: string, field: Field, mine: unknown, theirs: unknown): Clash {
  const [label, say] = typeof field === 'string' ? [field] : field
  const words = (value: unknown) =>
    wordsOf(say && value != null ? say(value as never) : value) || i18n.global.t('clash.empty')
  return {
    name,
    label: typeof label === 'string' ? i18n.global.t(label) : label(),
    mine: words(mine),
    theirs: words(theirs),
  }
}

/** Fields whose names stand under one key, each under its own name. */
export const fieldsUnder = <K extends string>(key: string, names: readonly K[]) =>
  Object.fromEntries(names.map((name) => [name, `${key}.${name}`])) as Record<K, string>
