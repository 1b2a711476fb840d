import { watch } from 'vue'
import { get } from '@/shared/api/http'
import type { DeskName, WorkItemView } from '@/shared/api/schema'
import { useReader } from '@/shared/reading/useReader'
import { useConsultations } from '@/shared/stores/consultations'

/** Whom the lines are about. A look at these names is on record, so they are asked for only here, and only when they change. */
export function useNames(lines: () => WorkItemView[]) {
  const questions = useConsultations()
  const named = () => lines().flatMap((it) => (it.named ? `${it.kind} ${it.id}` : []))
  const { data: names, load } = useReader(() => get('/api/desk/names'), { when: () => false })
  watch(
    () => named().sort().join(),
    (wanted) => wanted && load(),
    { immediate: true },
  )
  return (line: WorkItemView): DeskName | undefined => {
    // Whoever answers consultations has their list already.
    const asker = line.kind === 'consultation' && questions.desk?.find((it) => it.id === line.id)
    if (asker)
      return { kind: line.kind, node: line.node, id: line.id, name: asker.memberName, member: asker.member }
    return names.value?.find((it) => it.kind === line.kind && it.node === line.node && it.id === line.id)
  }
}
