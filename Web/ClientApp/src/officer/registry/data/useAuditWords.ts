import type { AuditEntry } from '@/member/registry/data/api'
import { lower, useDataWords } from '@/member/registry/data/dataWords'
import { useFormat } from '@/shared/format/useFormat'
import { useI18n } from '@/shared/i18n'
import type { AuditKinds } from '@/shared/featureTexts'
import type { OptionalPart } from '@/shared/api/schema'

const ID = /^[a-z]{1,2}-|^[\w-]{16,}$/
/** Where a number alone says nothing: it is the place of an entry in its room. */
const NUMBERED = ['message', 'question', 'poll', 'floor', 'room']
/** Enumerations that other screens have words for already. */
const TERMS = [
  'terms.role',
  'terms.category',
  'terms.relation',
  'data.fields',
  'data.states',
  'transfer.state',
  'development.steps',
]
const features = Object.values(
  import.meta.glob<AuditKinds>('/src/**/audit.ts', { eager: true, import: 'kinds' }),
)
const KINDS = features.flatMap((kinds) => Object.entries(kinds)).sort(([, a], [, b]) => a.order - b.order)

/** Words for the entries of the audit; what this version does not know is shown as it came. */
export function useAuditWords() {
  const { t, te } = useI18n()
  const { say, dayClock } = useFormat()
  const { listed, action } = useDataWords()
  const kinds = (isOn: (part?: OptionalPart) => boolean = () => true) =>
    Object.fromEntries(KINDS.filter(([, it]) => isOn(it.part)).map(([kind, name]) => [kind, say(name)]))

  function word(kind: string, it: string): string {
    const known = listed('details', `${kind}.${it}`) ?? listed('details', it)
    if (known) return known
    const group = TERMS.find((group) => te(`${group}.${lower(it)}`))
    if (group) return t(`${group}.${lower(it)}`)
    if (kind === 'audit') return listed('actions', it) ?? kinds()[it] ?? it
    return it
  }

  /** One part of a detail; empty where it is an id that the reader may not resolve. */
  function part(entry: AuditEntry, it: string, names: Record<string, string>): string {
    const kind = entry.action.split('.')[0] ?? ''
    if (names[it]) return names[it]
    if (it === '>') return '→'
    if (/^\d{13}$/.test(it)) return dayClock(Number(it))
    if (/^\d+$/.test(it))
      return entry.action === 'room.slow-mode'
        ? t('data.audit.seconds', { n: it })
        : NUMBERED.includes(kind)
          ? t('data.audit.number', { n: it })
          : it
    const said = word(kind, it)
    return said === it && (ID.test(it) || it === '-') ? '' : said
  }

  return {
    action,
    /** Kinds of actions to choose from, with their names: what stands before the dot of an action. */
    kinds,
    /** What an action was about beside its subject. */
    detail: (entry: AuditEntry, names: Record<string, string>) =>
      entry.detail
        .split(/[ ,]+/)
        .map((it) => part(entry, it, names))
        .filter(Boolean)
        .join(' '),
    /** The subject by its name; an id that has none says nothing to a reader. */
    subject: (entry: AuditEntry) =>
      entry.subject.includes(' ') ? entry.subject : part(entry, entry.subject, {}),
  }
}
