import { defineStore } from 'pinia'
import { computed, shallowRef, watch } from 'vue'
import { get } from '@/shared/api/http'
import { isOutage, refusalOf } from '@/shared/api/refusal'
import type { WorkItemView } from '@/shared/api/schema'
import type { Refusal } from '@/shared/api/wire'
import { afterRoom } from '@/shared/live/crowd'
import { useConsultations } from './consultations'
import { useWatchedByShell } from '@/shared/reading/readings'
import { useLive } from './live'
import { useSession } from './session'

/** Notices after which something else may wait. */
const KINDS = [
  'card',
  'census',
  'contact',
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
  'transfer',
]

const GATHER_MS = 500

/** What waits for an officer: read once a connection, and again when the hub says that something of it has changed. */
export const useDesk = defineStore('desk', () => {
  const live = useLive()
  const session = useSession()
  const questions = useConsultations()
  const matters = shallowRef<WorkItemView[]>()
  const putOff = shallowRef<WorkItemView[]>([])
  const refusal = shallowRef<Refusal>()
  const waiting = computed(() => matters.value?.reduce((sum, it) => sum + it.own, 0) ?? 0)

  let asked = 0
  async function load(): Promise<void> {
    if (!session.governs) return void (matters.value = undefined)
    const turn = ++asked
    try {
      const read = await get('/api/desk')
      if (turn === asked)
        [matters.value, putOff.value, refusal.value] = [read.matters, read.putOff, undefined]
    } catch (error) {
      if (turn === asked) refusal.value = refusalOf(error)
    }
  }
  const outage = computed(() =>
    live.status === 'live' && isOutage(refusal.value) ? refusal.value : undefined,
  )
  useWatchedByShell({ data: matters, outage, load })

  live.connection.onUp(() => afterRoom(load))
  // When many branches change at once, their notices make one reading.
  let soon: unknown
  live.connection.on('notice', ({ kind }) => {
    if (KINDS.includes(kind)) soon ||= setTimeout(() => (soon = void afterRoom(load)), GATHER_MS)
  })
  watch([() => session.governs, () => questions.waiting], () => afterRoom(load))

  return { matters, putOff, refusal, waiting, load }
})
