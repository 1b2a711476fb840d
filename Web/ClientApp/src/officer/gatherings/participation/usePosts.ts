import { computed } from 'vue'
import { POSTS, useSession } from '@/shared/stores/session'
import { isAboveBranches } from './rows'

/** The organisations whose participation the member reads by a post there, those above the branches first. */
export function usePosts() {
  const session = useSession()
  return computed(() =>
    session.offices
      .filter(({ role }) => role === 'clerk' || !POSTS.some((it) => it === role))
      .filter(({ node }, at, all) => all.findIndex((it) => it.node === node) === at)
      .sort((a, b) => Number(isAboveBranches(b.kind)) - Number(isAboveBranches(a.kind))),
  )
}
