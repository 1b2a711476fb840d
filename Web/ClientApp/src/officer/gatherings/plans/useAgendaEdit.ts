import { post } from '@/shared/api/http'
import type { AgendaItem } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { useEdit } from '@/shared/forms/edits/useEdit'

/** Edits a gathering's agenda, from its plan or its console. */
export function useAgendaEdit(id: string) {
  const { t } = useFormat()
  const say = (items: AgendaItem[]) =>
    items.map((it) => [it.title, it.aboutPerson ? t('agenda.personal') : ''])
  const edit = useEdit({ items: ['agenda.title', say, 'grows'] })
  return {
    begin: (items: AgendaItem[]) => edit.begin({ items }).items,
    save: (items: AgendaItem[]) =>
      edit.save({ items }, (values, was) => post('/api/gatherings/{id}/agenda', { ...values, was }, { id })),
  }
}
