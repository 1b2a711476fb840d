import type { MatterView } from '@/shared/api/schema'
import { useI18n } from '@/shared/i18n'
import { atLeast } from './matters'

/** What a line of the desk says: the words of its variant where it has some, else those of its kind. */
export function useLineWords() {
  const { t, te } = useI18n()
  function word({ kind, variant, title, count }: MatterView, key: string) {
    const special = `org.${kind}.${variant}.${key}`
    return t(te(special) ? special : `org.${kind}.${key}`, { title, n: atLeast(count) })
  }
  return { word, what: (line: MatterView) => word(line, line.count > 1 ? 'many' : 'one') }
}
