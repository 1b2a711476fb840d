import { onUnmounted, reactive, ref } from 'vue'
import { get, post } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import { useNotice } from '@/shared/live/useNotice'

const PAUSE_MS = 800

/** The gist of each agenda item, saved at every pause in typing. Typed text stays until the hub has it. */
export function useGists(id: string, onSaved?: () => void) {
  const stored = ref(new Map<number, string>())
  const typed = reactive(new Map<number, string>())
  const loaded = ref(false)
  const refusal = ref<Refusal>()
  let timer: ReturnType<typeof setTimeout> | undefined
  // One request at a time, so that an older text can't overtake a newer one.
  let queue = Promise.resolve()
  const enqueue = (work: () => Promise<void>) =>
    (queue = queue.then(work).catch((error) => void (refusal.value = refusalOf(error))))

  async function send() {
    for (const [item, text] of [...typed]) {
      await post('/api/gatherings/{id}/gists', { item, text }, { id })
      stored.value.set(item, text)
      if (typed.get(item) === text) typed.delete(item)
      onSaved?.()
    }
    refusal.value = undefined
  }

  async function read() {
    const gists = await get('/api/gatherings/{id}/gists', { id })
    stored.value = new Map(gists.map((it) => [it.item, it.text]))
    loaded.value = true
  }

  function save() {
    clearTimeout(timer)
    return enqueue(send)
  }

  function type(item: number, text: string) {
    typed.set(item, text)
    clearTimeout(timer)
    timer = setTimeout(save, PAUSE_MS)
  }

  const sync = () => enqueue(() => send().then(read))
  useNotice(['gist'], sync, () => id)
  onUnmounted(save)

  const textOf = (item: number) => typed.get(item) ?? stored.value.get(item) ?? ''
  return { textOf, type, save, sync, loaded, refusal }
}
