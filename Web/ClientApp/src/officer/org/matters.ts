import type { WorkItemView } from '@/shared/api/schema'
import type { DeskKinds } from '@/shared/featureTexts'

const features = Object.values(
  import.meta.glob<DeskKinds>('/src/**/deskLines.ts', { eager: true, import: 'kinds' }),
)
const kinds: DeskKinds = Object.assign({}, ...features)

/** Where the next step is taken. A named matter with an address of its own may be missing from the list of its kind. */
export const pathOf = ({ kind, count, id, to, named }: WorkItemView): string =>
  (count > 1 && !(named && to) ? kinds[kind]?.list : undefined) ??
  to ??
  kinds[kind]?.page?.(id) ??
  kinds[kind]?.list ??
  '/org'

/** The page that has all matters of the line's kind, where there is one. */
export const listOf = (line: WorkItemView): string => (kinds[line.kind]?.list ?? pathOf(line)).split('?')[0]!

/** The hub reads at most a page of each kind. */
export const atLeast = (count: number): string => (count > 99 ? '99+' : `${count}`)

/** Whether a deadline of these lines passed in that time, or one that was put off came back. */
export const changesBetween = (lines: WorkItemView[], from: number, to: number): boolean =>
  lines.flatMap((it) => [it.due, it.until]).some((at) => at !== undefined && from <= at && at < to)

/** The rest is behind 更多. */
export const MAX_LINES = 7

/** Lines by the node of their post. The post with the most urgent line comes first. */
export function byPost(lines: WorkItemView[]): Map<string, WorkItemView[]> {
  const posts = new Map<string, WorkItemView[]>()
  for (const line of lines) posts.set(line.node, [...(posts.get(line.node) ?? []), line])
  return posts
}
