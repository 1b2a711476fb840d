import { defineStore } from 'pinia'
import { computed, ref, shallowRef, watch } from 'vue'
import { get } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import type { MatterView } from '@/shared/api/schema'
import type { Refusal } from '@/shared/api/wire'
import { useConsultations } from './consultations'
import { useLive } from './live'
import { useSession } from './session'

/** Notices after which something else may wait. */
const KINDS = [
  'card',
  'census',
  'correction',
  'plan',
  'declarations',
  'desk',
  'development',
  'lesson',
  'election',
  'funds',
  'moderation',
  'offices',
  'study',
  'suggestion',
  'transfer',
]

/** What waits for an officer: read once a connection, and again when the hub says that something of it has changed. */
export const useDesk = defineStore('desk', () => {
  const live = useLive()
  const session = useSession()
  const questions = useConsultations()
  const matters = shallowRef<MatterView[]>()
  const refusal = ref<Refusal>()
  const late = computed(() => matters.value?.reduce((sum, it) => sum + it.late, 0) ?? 0)

  let asked = 0
  async function load(): Promise<void> {
    if (!session.governs) return void (matters.value = undefined)
    const turn = ++asked
    try {
      const read = await get('/api/desk')
      if (turn === asked) [matters.value, refusal.value] = [read.matters, undefined]
    } catch (error) {
      if (turn === asked) refusal.value = refusalOf(error)
    }
  }
  live.connection.onUp(() => void load())
  live.connection.on('notice', (notice) => KINDS.includes(notice.kind) && void load())
  watch([() => session.governs, () => questions.waiting], load)

  return { matters, refusal, late, load }
})
