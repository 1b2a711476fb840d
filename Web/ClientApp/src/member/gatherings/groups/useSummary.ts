import { onUnmounted, ref, watch } from 'vue'
import { post } from '@/shared/api/http'
import { isTransient, refusalOf } from '@/shared/api/refusal'
import type { SummaryStep } from '@/shared/api/schema'
import type { Refusal } from '@/shared/api/wire'
import { codePoints } from '@/shared/format/number'
import { groupPlace, hallOf } from '@/shared/live/ids'
import { draftKey } from '@/shared/live/outboxStore'
import { deviceStorage } from '@/shared/storage'

export const MAX_SUMMARY = 500
const SAVE_MS = 1_500

/** Where a 小结 that has not reached the hub is kept as a draft. */
export const summaryPlace = (hall: string): string => `${groupPlace(hall)}-summary`

/** Writing a group's 小结. It is saved while it is typed, so the group reads along and the end of the time loses nothing. */
export function useSummary(group: string, me: string, stored: () => string) {
  const key = draftKey(me, summaryPlace(hallOf(group)!))
  const text = ref('')
  const isEditing = ref(false)
  const refusal = ref<Refusal>()
  let saved = ''
  let queue = Promise.resolve(true)
  let timer: ReturnType<typeof setTimeout> | undefined

  function keep() {
    if (text.value === saved) deviceStorage.removeItem(key)
    else deviceStorage.setItem(key, text.value)
  }

  /** One after the other, so that no older text overtakes. */
  function send(step: SummaryStep, written?: string): Promise<boolean> {
    clearTimeout(timer)
    timer = undefined
    return (queue = queue.then(async () => {
      const answer = post('/api/breakouts/{id}/summary', { step, text: written }, { id: group })
      refusal.value = await answer.then(() => undefined, refusalOf)
      if (refusal.value || written === undefined) return !refusal.value
      saved = written
      keep()
      return true
    }))
  }

  async function save() {
    timer = undefined
    if (!isEditing.value || text.value === saved || codePoints(text.value) > MAX_SUMMARY) return
    await send('write', text.value)
    if (refusal.value && (isTransient(refusal.value) || refusal.value.rule.startsWith('client.'))) saveSoon()
  }
  function saveSoon() {
    timer ??= setTimeout(save, SAVE_MS)
  }

  async function begin() {
    if (!(await send('write'))) return
    text.value = saved = stored()
    isEditing.value = true
  }

  async function end(step: 'pause' | 'handIn') {
    if ((await send(step, text.value)) || refusal.value?.rule === 'summary.other-writer')
      isEditing.value = false
  }

  watch(text, () => {
    keep()
    saveSoon()
  })
  onUnmounted(() => (isEditing.value = false))
  return { text, isEditing, refusal, begin, end }
}
