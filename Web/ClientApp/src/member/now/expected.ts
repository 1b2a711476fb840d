import type { Brief, NodeView } from '@/shared/api/wire'

const ATTEND = ['full', 'probationary', 'disciplined']

/** 应到 of a gathering whose roster is not frozen yet; known only of one's own branch. */
export function expectedAt(node: NodeView, brief: Brief): number | undefined {
  const isWhole = node.children.some((it) => it.kind === 'group')
    ? brief.subtree
    : !brief.subtree || node.subtreeMembers === node.members
  if (brief.node !== node.id || !isWhole) return undefined
  return node.byCategory.filter((it) => ATTEND.includes(it.category)).reduce((sum, it) => sum + it.members, 0)
}
