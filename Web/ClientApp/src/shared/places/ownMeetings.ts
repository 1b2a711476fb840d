import type { Brief, CurrentView } from '@/shared/api/wire'
import { overseesBranches } from './audiences'
import type { Who } from './page'

/** Above the branches, a meeting is an officer's own if they take part in it or hold it. The others are under 参与. */
export const isOwnMeeting = ({ node, summoner, mine }: Brief, who: Who) =>
  !overseesBranches(who) ||
  !mine?.officer ||
  mine.expected ||
  !!mine.inside ||
  summoner === who.me?.name ||
  // Virtual branches and life groups are listed for their own members alone.
  !node.startsWith('b-') ||
  who.offices.some((it) => it.node === node) ||
  !!who.me?.nodePath.some((it) => it.id === node)

export function withoutBranchesBelow(view: CurrentView, who: Who): CurrentView {
  const isOwn = (it: Brief) => isOwnMeeting(it, who)
  return overseesBranches(who)
    ? { ...view, live: view.live.filter(isOwn), planned: view.planned.filter(isOwn) }
    : view
}
