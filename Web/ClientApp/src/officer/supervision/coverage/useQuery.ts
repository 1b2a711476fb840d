import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'

/** A choice that is kept in the address, so that a link can make it and a reload keeps it. */
export function useQuery(name: string, usual = '') {
  const route = useRoute()
  const router = useRouter()
  return computed({
    get: () => String(route.query[name] ?? usual),
    set: (value) => void router.replace({ query: { ...route.query, [name]: value || undefined } }),
  })
}
