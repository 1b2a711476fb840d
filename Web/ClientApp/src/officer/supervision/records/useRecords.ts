import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useNotice } from '@/shared/live/useNotice'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'

/** A choice that is kept in the address, so that a link or a reload leads back to it. */
export function useQuery(name: string, otherwise: () => string) {
  const [route, router] = [useRoute(), useRouter()]
  return computed({
    get: () => String(route.query[name] ?? otherwise()),
    set: (value) => void router.replace({ query: { ...route.query, [name]: value } }),
  })
}

export function useNode() {
  const session = useSession()
  return useQuery('node', () => session.offices[0]?.node ?? '')
}

/**
 * Reads again when `key` changes or a fact behind the desk does.
 * @param node Follows only this node's changes, where each reading is put on record.
 */
export function useRecord<T>(read: () => Promise<T>, key: () => string, node?: () => string) {
  const route = useRoute()
  const page = route.matched[0]
  // While another page opens, the address is no longer this one's.
  const loaded = useReader(read, { key, when: () => route.matched[0] === page })
  useNotice(['desk', 'funds', 'paid', 'bulletin', 'duties'], loaded.load, node)
  return { ...loaded, refusal: loaded.failure }
}
