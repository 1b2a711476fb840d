import { computed } from 'vue'
import { readNode } from '@/shared/api/gatherings'
import { useEvent } from '@/shared/live/useEvent'
import { useReader } from '@/shared/reading/useReader'
import { useNowStore } from '@/shared/stores/now'
import { useSession } from '@/shared/stores/session'

/** What runs and is planned for the member, and wherever they hold a post; the earliest first. */
export function useComing() {
  const session = useSession()
  const now = useNowStore()
  const { data: ofPosts, load } = useReader(async () => {
    const posts = [...new Set(session.offices.map((it) => it.node))]
    const [nodes] = await Promise.all([Promise.allSettled(posts.map((id) => readNode(id))), now.load()])
    return nodes.flatMap((it) => (it.status === 'fulfilled' ? [...it.value.live, ...it.value.planned] : []))
  })
  useEvent('news', () => session.governs && load())
  const coming = computed(() => {
    if (!ofPosts.value || !now.view) return undefined
    const all = [...ofPosts.value, ...now.view.live, ...now.view.planned]
    return [...new Map(all.map((it) => [it.id, it])).values()].sort((a, b) => a.opensAt - b.opensAt)
  })
  return { coming, refusal: computed(() => now.refusal), load }
}
