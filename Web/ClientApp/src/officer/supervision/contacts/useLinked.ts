import { computed, onMounted, onUnmounted, watch } from 'vue'
import { useRoute } from 'vue-router'
import { useLoaded } from '@/shared/pages/useLoaded'

/** The secret of the page's link. It follows the #, which browsers send to nobody. */
export function useLink() {
  const route = useRoute()
  return computed(() => route.hash.slice(1))
}

/** What a link shows: read again for another link, and whenever the page comes back into view. */
export function useLinked<T>(read: (link: string) => Promise<T>) {
  const link = useLink()
  const loaded = useLoaded(() => read(link.value))
  const look = () => document.hidden || !link.value || loaded.load()
  watch(link, look)
  onMounted(() => document.addEventListener('visibilitychange', look))
  onUnmounted(() => document.removeEventListener('visibilitychange', look))
  return { ...loaded, link }
}
