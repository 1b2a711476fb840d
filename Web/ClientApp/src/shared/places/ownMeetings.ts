import type { Brief, NowView } from '@/shared/api/wire'
import { overseesBranches } from './audiences'
import type { Who } from './page'

/** Above the branches, Today keeps the meetings that an officer takes part in or holds. The others are under 参与. */
export function withoutBranchesBelow(view: NowView, who: Who): NowView {
  if (!overseesBranches(who)) return view
  const isOwn = ({ node, summoner, mine }: Brief) =>
    mine?.expected ||
    mine?.inside ||
    summoner === who.me?.name ||
    // Virtual branches and life groups are listed for their own members alone.
    !node.startsWith('b-') ||
    who.offices.some((it) => it.node === node) ||
    who.me?.nodePath.some((it) => it.id === node)
  return { ...view, live: view.live.filter(isOwn), planned: view.planned.filter(isOwn) }
}
