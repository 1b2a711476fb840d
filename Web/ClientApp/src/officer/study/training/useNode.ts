import { ref } from 'vue'
import { useSession } from '@/shared/stores/session'

const ROLES = ['secretary', 'deputy', 'organisation', 'publicity']

/** The organisations where the officer organises training, and the one chosen. */
export function useNode() {
  const offices = useSession().me?.offices ?? []
  const posts = offices.filter((it) => ROLES.includes(it.role) && it.node.startsWith('b-'))
  return {
    nodes: new Map(posts.map((it) => [it.node, it.nodeName])),
    node: ref((posts[0] ?? offices[0])?.node ?? ''),
  }
}
