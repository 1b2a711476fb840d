import { shallowRef, watch } from 'vue'
import { get } from '@/shared/api/http'
import type { DeskName, MatterView } from '@/shared/api/schema'
import { useConsultations } from '@/shared/stores/consultations'

/** Whom the lines are about. A look at these names is on record, so they are asked for only here, and only when they change. */
export function useNames(lines: () => MatterView[]) {
  const questions = useConsultations()
  const names = shallowRef<DeskName[]>([])
  const named = () => lines().flatMap((it) => (it.named ? `${it.kind} ${it.id}` : []))
  watch(
    () => named().sort().join(),
    async (wanted) => {
      if (wanted) names.value = await get('/api/desk/names').catch(() => names.value)
    },
    { immediate: true },
  )
  return (line: MatterView): DeskName | undefined => {
    // Whoever answers consultations has their list already.
    const asker = line.kind === 'consultation' && questions.desk?.find((it) => it.id === line.id)?.memberName
    if (asker) return { kind: line.kind, node: line.node, id: line.id, name: asker }
    return names.value.find((it) => it.kind === line.kind && it.node === line.node && it.id === line.id)
  }
}
