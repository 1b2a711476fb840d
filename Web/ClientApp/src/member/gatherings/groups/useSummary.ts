import { onUnmounted, ref, watch } from 'vue'
import { isTransient, refusalOf } from '@/shared/api/refusal'
import type { SummaryStep } from '@/shared/api/schema'
import type { Refusal } from '@/shared/api/wire'
import { excess, lengthOf } from '@/shared/forms/limits'
import { randomId } from '@/shared/live/ids'
import type { GroupsApi } from './api'
import { isUnsaved, useSummaryDrafts } from './useSummaryDrafts'

const LIMIT = 'SummaryRequest.text'
const SAVE_MS = 1_500

/** Writing a group's 小结. It is saved while it is typed, so the group reads along and the end of the time loses nothing. */
export function useSummary(api: GroupsApi, group: string, stored: () => string) {
  const drafts = useSummaryDrafts(api.hall)
  const text = ref('')
  /** The draft's id, while the field is open. */
  const editing = ref<string>()
  const refusal = ref<Refusal>()
  let saved = ''
  let queue = Promise.resolve(true)
  let timer: ReturnType<typeof setTimeout> | undefined

  function keep() {
    if (editing.value) drafts.keep({ id: editing.value, group, text: text.value, basis: saved })
  }

  /** One after the other, so that no older text overtakes. */
  function send(step: SummaryStep, written?: string): Promise<boolean> {
    const draft = editing.value
    clearTimeout(timer)
    timer = undefined
    return (queue = queue.then(async () => {
      const replaces = written === undefined ? undefined : saved
      const answer = api.summarise(group, { step, text: written, replaces })
      refusal.value = await answer.then(() => undefined, refusalOf)
      if (refusal.value || written === undefined) return !refusal.value
      drafts.rebase(draft!, (saved = written))
      return true
    }))
  }

  async function save() {
    timer = undefined
    if (!editing.value || text.value === saved || excess(text.value, LIMIT) > 0) return
    await send('write', text.value)
    if (refusal.value && (isTransient(refusal.value) || refusal.value.rule.startsWith('client.'))) saveSoon()
  }
  // Each save sends the whole text to the whole group, so a long one goes less often.
  function saveSoon() {
    timer ??= setTimeout(save, SAVE_MS + Math.min(text.value.length, lengthOf(LIMIT)))
  }

  async function begin() {
    if (!(await send('write'))) return
    saved = stored()
    const resumed = drafts.all.value.find(
      (it) => it.group === group && isUnsaved(it) && it.basis.trim() === saved,
    )
    editing.value = resumed?.id ?? randomId()
    text.value = resumed?.text ?? saved
    keep()
  }

  async function end(step: 'pause' | 'handIn') {
    const [draft, written] = [editing.value!, text.value]
    const isTaken = await send(step, written)
    if (isTaken && text.value === written) drafts.forget(draft)
    if (isTaken || refusal.value?.rule === 'summary.other-writer') editing.value = undefined
  }

  for (const draft of drafts.all.value) if (!isUnsaved(draft)) drafts.forget(draft.id)
  watch(text, () => (keep(), saveSoon()), { flush: 'sync' })
  onUnmounted(() => {
    void save()
    editing.value = undefined
  })
  return { text, editing, refusal, begin, end }
}
