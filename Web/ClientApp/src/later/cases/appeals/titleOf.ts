import type { Decision } from '@/shared/api/schema'
import { i18n } from '@/shared/i18n'

/** A decision in a few words. Where `what` is a word of the program and no name, it is put into the reader's language. */
export function titleOf({ kind, what }: Decision): string {
  const { t, te } = i18n.global
  const word = what.charAt(0).toLowerCase() + what.slice(1)
  const key = kind === 'dismissal' ? `terms.role.${word}` : `appeals.what.${kind}.${word}`
  return t(`appeals.decisions.${kind}`, { what: te(key) ? t(key) : what })
}
