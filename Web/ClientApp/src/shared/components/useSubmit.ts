import { ref } from 'vue'
import { isDoubtful, refusalOf } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import { randomId } from '@/shared/live/ids'

/**
 * Sends what a form holds: once at a time, and says why it was refused. `run` gets the command's id: pressing twice,
 * or again after a lost answer, is the same command. Once it is done or refused, and after `renew`, what is sent next
 * is another one: the hub acknowledges an id that it knows, and does nothing.
 * @param staysFilled For a form that may still be there when it is done, and that calls `renew` when it is changed.
 */
export function useSubmit(run: (requestId: string) => Promise<unknown>, { staysFilled = false } = {}) {
  const busy = ref(false)
  const refusal = ref<Refusal>()
  let requestId = ''
  function renew() {
    requestId = `r-${randomId()}`
  }
  renew()

  async function submit(press?: unknown) {
    // The second click of a double click may come when the first is done, and would often undo it.
    if (busy.value || (press instanceof MouseEvent && press.detail > 1)) return
    busy.value = true
    refusal.value = undefined
    try {
      await run(requestId)
      if (!staysFilled) renew()
    } catch (error) {
      refusal.value = refusalOf(error)
      if (!isDoubtful(refusal.value)) renew()
    } finally {
      busy.value = false
    }
  }
  return { busy, refusal, submit, renew }
}
