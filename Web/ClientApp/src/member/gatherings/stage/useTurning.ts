import { computed, ref, watch } from 'vue'
import { refusalOf } from '@/shared/api/refusal'
import type { HallSlide } from '@/shared/api/schema'
import type { Refusal } from '@/shared/api/wire'

/** So long after the hub's answer, the room's own page counts again. Somebody else may have turned it meanwhile. */
const SETTLE_MS = 2_000

/** A presenter's page. It turns at once, and quick turns reach the hub in order, skipping those in between. */
export function useTurning(slide: () => HallSlide, show: (deck: string, page: number) => Promise<unknown>) {
  const wanted = ref<number>()
  const isSending = ref(false)
  const refusal = ref<Refusal>()
  const page = computed(() => wanted.value ?? slide().page)
  const settle = () => (wanted.value = undefined)
  let timer: ReturnType<typeof setTimeout> | undefined

  watch(() => slide().deck, settle)
  watch(
    () => !isSending.value && wanted.value === slide().page,
    (hasArrived) => hasArrived && settle(),
  )

  async function turnTo(next: number): Promise<void> {
    if (next < 1 || next > slide().pages) return
    clearTimeout(timer)
    wanted.value = next
    if (isSending.value) return
    isSending.value = true
    refusal.value = undefined
    try {
      let sent = 0
      while (wanted.value && wanted.value !== sent) await show(slide().deck, (sent = wanted.value))
      timer = setTimeout(settle, SETTLE_MS)
    } catch (error) {
      refusal.value = refusalOf(error)
      settle()
    }
    isSending.value = false
  }

  return { page, refusal, turnTo }
}
