import { computed, onMounted, onUnmounted } from 'vue'
import { useRoute } from 'vue-router'
import { useReader } from '@/shared/reading/useReader'

/** The secret of the page's link. It follows the #, which browsers send to nobody. */
export function useLink() {
  const route = useRoute()
  return computed(() => route.hash.slice(1))
}

/** What a link shows: read again for another link, and whenever the page comes back into view. */
export function useLinked<T>(read: (link: string) => Promise<T>) {
  const link = useLink()
  const loaded = useReader(() => read(link.value), { key: () => link.value })
  const look = () => document.hidden || !link.value || loaded.load()
  onMounted(() => document.addEventListener('visibilitychange', look))
  onUnmounted(() => document.removeEventListener('visibilitychange', look))
  return { ...loaded, link }
}
