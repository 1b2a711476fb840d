import { computed, ref, type WatchSource } from 'vue'
import { serverNow } from '@/shared/live/clock'
import { useList, type Page } from '@/shared/pages/useList'

/** A list that knows how old it is, so that it can stay on the page while a newer one is on its way or cannot be had. */
export function useKeptList<T>(read: (from?: string) => Promise<Page<T>>, filters: WatchSource[] = []) {
  const readAt = ref<number>()
  const list = useList(async (_, from) => {
    const page = await read(from)
    readAt.value = serverNow()
    return page
  }, filters)
  const asOf = computed(() => (list.items.value?.length ? readAt.value : undefined))
  return { ...list, asOf }
}
