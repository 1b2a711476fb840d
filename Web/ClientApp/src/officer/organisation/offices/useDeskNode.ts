import { onMounted, ref, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { refusalOf } from '@/shared/api/refusal'
import { readDeskNodes, type DeskNode } from '@/member/organisation/rights/api'
import type { Refusal } from '@/shared/api/wire'

/**
 * The node whose files are open: one of those that the officer keeps, kept in the address so that a reload stays there.
 * @param firstKind What to begin with, for a page that has little to say of a committee.
 */
export function useDeskNode(firstKind?: DeskNode['kind']) {
  const route = useRoute()
  const router = useRouter()
  const nodes = shallowRef<DeskNode[]>()
  const node = ref('')
  const refusal = ref<Refusal>()

  async function load() {
    try {
      nodes.value = await readDeskNodes()
      refusal.value = undefined
      const asked = String(route.query.node ?? '')
      const first = nodes.value.find((it) => it.kind === firstKind) ?? nodes.value[0]
      node.value = nodes.value.some((it) => it.id === asked) ? asked : (first?.id ?? '')
    } catch (error) {
      refusal.value = refusalOf(error)
    }
  }
  // Not for the first value: changing the address would cancel a link that was followed meanwhile.
  watch(node, (id, before) => {
    if (before && route.query.node !== id) void router.replace({ query: { ...route.query, node: id } })
  })
  onMounted(load)
  return { nodes, node, refusal, load }
}
