import { computed, ref } from 'vue'
import { refusalOf } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import { useList } from '@/shared/pages/useList'
import { requestId } from '@/shared/live/ids'

/** One value from the server, loaded like a list: again when a filter changes, and without stale answers. */
export function useResource<T>(read: () => Promise<T>, filters?: Parameters<typeof useList>[1]) {
  const { items, refusal, load } = useList(async () => ({ items: [await read()] }), filters)
  return { data: computed(() => items.value?.[0]), refusal, load }
}

/**
 * Sends a page's one-tap commands in the order of the taps, then reloads. Unlike a form, it drops no tap while another
 * is on its way. The commands must be safe to repeat.
 */
export function useAction(reload: () => Promise<unknown>) {
  const pending = ref(0)
  const fault = ref<Refusal>()
  let queue = Promise.resolve()

  function act(send: (requestId: string) => Promise<unknown>) {
    fault.value = undefined
    pending.value++
    return (queue = queue.then(async () => {
      await send(requestId()).catch((error) => (fault.value = refusalOf(error)))
      if (pending.value === 1) await reload()
      pending.value--
    }))
  }
  return { act, fault, busy: computed(() => pending.value > 0) }
}
