import { onMounted, onUnmounted, watch, type Ref } from 'vue'
import { LIMITS } from '@/shared/api/wire'
import { codePoints } from '@/shared/format/number'
import { useOwn } from '@/shared/stores/own'

/** So long after the last key a text is on the member's other devices. */
const PAUSE_MS = 1_500

/** Shares what somebody has begun to type with their other devices. Of two that are typed on, the last one's text holds. */
export function useDraft(place: string, text: Ref<string>): void {
  const own = useOwn()
  let known = ''
  let timer: ReturnType<typeof setTimeout> | undefined

  async function save() {
    clearTimeout(timer)
    const now = text.value
    if (now === known || codePoints(now) > LIMITS.text) return
    const before = known
    known = now
    await own.keep(place, now).catch(() => (known = before))
  }
  function later() {
    clearTimeout(timer)
    timer = setTimeout(save, PAUSE_MS)
  }
  const hide = () => document.visibilityState === 'hidden' && void save()

  watch(text, (now) => {
    if (now === known) clearTimeout(timer)
    else if (now) later()
    else void save()
  })
  watch(
    () => own.state,
    () => {
      const next = own.draftOf(place)
      const untouched = text.value === known
      known = next
      if (untouched) text.value = next
      else if (text.value !== next) later()
    },
    { immediate: true },
  )
  onMounted(() => document.addEventListener('visibilitychange', hide))
  onUnmounted(() => {
    document.removeEventListener('visibilitychange', hide)
    void save()
  })
}
