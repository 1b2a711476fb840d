import { ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { readEnded, readPlace, readTree } from '@/officer/organisation/tree/api'
import { endedName } from '@/officer/organisation/tree/useEnded'
import { readDeskNodes, type DeskNode } from '@/member/organisation/rights/api'
import { useReader } from '@/shared/reading/useReader'

/** So many organisations show those below them from the start. */
const UNFOLDED = 10

function withChildren(known: DeskNode[], parent: DeskNode, children: DeskNode[]): DeskNode[] {
  const added = children.filter((child) => !known.some((it) => it.id === child.id))
  return known.flatMap((it) => (it.id === parent.id ? [it, ...added] : it))
}

/**
 * The node whose files are open: one of those that the officer keeps, kept in the address so that a reload stays there.
 * @param firstKind What to begin with, for a page that has little to say of a committee.
 * @param withEnded Also offers merged and dissolved organisations, for a page that shows history.
 */
export function useDeskNode(firstKind?: DeskNode['kind'], withEnded = false) {
  const route = useRoute()
  const router = useRouter()
  const node = ref('')
  const endedIds = new Set<string>()

  async function childrenOf({ id, kind }: DeskNode): Promise<DeskNode[]> {
    const isLast = !firstKind || [firstKind, 'jointBranch', 'group'].includes(kind) || endedIds.has(id)
    return isLast ? [] : (await readTree(id)).nodes
  }

  /** The hub lists one level below the officer's posts. The next is added when somebody goes there. */
  async function addChildren(id: string) {
    const parent = nodes.value?.find((it) => it.id === id)
    const children = parent && (await childrenOf(parent))
    if (children?.length) nodes.value = withChildren(nodes.value!, parent!, children)
  }

  /** A link may name an organisation that lies deeper than the list goes. */
  async function readLinked(listed: DeskNode[]): Promise<DeskNode[]> {
    const id = route.query.node
    if (typeof id !== 'string' || listed.some((it) => it.id === id)) return []
    const place = await readPlace(id).catch(() => undefined)
    return place?.line.some((step) => listed.some((it) => it.id === step.id)) ? [place.node] : []
  }

  async function readNodes(): Promise<DeskNode[]> {
    const own = await readDeskNodes()
    const [ended, below] = await Promise.all([
      withEnded ? readEnded() : [],
      Promise.all(own.map((it, at) => (at > 0 && at < UNFOLDED ? childrenOf(it) : []))),
    ])
    for (const it of ended) endedIds.add(it.id)
    const listed = [
      ...own.reduce((known, it, at) => withChildren(known, it, below[at]!), own),
      ...ended.map(({ id, kind, name }) => ({ id, kind, name: endedName(name) })),
    ]
    return [...listed, ...(await readLinked(listed))]
  }
  const { data: nodes, refusal, load } = useReader(readNodes)

  watch(
    nodes,
    (all = []) => {
      if (all.some((it) => it.id === node.value)) return
      const first = all.find((it) => it.kind === firstKind && !endedIds.has(it.id)) ?? all[0]
      node.value = (all.find((it) => it.id === route.query.node) ?? first)?.id ?? ''
    },
    { flush: 'sync' },
  )
  // Not for the first value: changing the address would cancel a link that was followed meanwhile.
  watch(node, (id, before) => {
    addChildren(id).catch(() => undefined)
    if (before && route.query.node !== id) void router.replace({ query: { ...route.query, node: id } })
  })
  return { nodes, node, refusal, load }
}
