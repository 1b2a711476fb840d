import { computed } from 'vue'
import { useList } from './useList'

/** Like `useList`, for a page that reads one thing. */
export function useLoaded<T>(read: () => Promise<T>) {
  const { items, refusal, load } = useList(async () => ({ items: [await read()] }))
  return { data: computed(() => items.value?.[0]), refusal, load }
}
