import type { DeskName, WorkItemView } from '@/shared/api/schema'
import { useI18n } from '@/shared/i18n'
import { nameOf } from '@/shared/pages/people'
import { atLeast } from './matters'

/** What a line of the inbox says: the words of its variant where it has some, else those of its kind. */
export function useLineWords() {
  const { t, te } = useI18n()
  function word({ kind, variant, title, count }: WorkItemView, key: string, who?: DeskName) {
    const special = `org.${kind}.${variant}.${key}`
    return t(te(special) ? special : `org.${kind}.${key}`, {
      ...who,
      name: nameOf(who) || t('org.somebody'),
      title,
      n: atLeast(count),
    })
  }
  /** With a name, the line is about the most urgent matter and counts the rest. */
  function what(line: WorkItemView, who?: DeskName) {
    if (!who || !te(`org.${line.kind}.named`)) return word(line, line.count > 1 ? 'many' : 'one')
    const first = word(line, 'named', who)
    return line.count > 1 ? t('org.andMore', { first, n: atLeast(line.count - 1) }) : first
  }
  return { word, what }
}
