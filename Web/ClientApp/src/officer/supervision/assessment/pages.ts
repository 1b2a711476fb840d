import { onUnmounted } from 'vue'
import { toField } from '@/shared/format/time'
import { serverNow } from '@/shared/live/clock'
import { useNotice } from '@/shared/live/useNotice'
import type { Page } from '@/shared/reading/usePaged'
import { useReader, type ReaderOptions } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'

const PAGE = 50
// One decision about many branches comes as many notices.
const SETTLE_MS = 400
const COMMITTEE = [
  'secretary',
  'deputy',
  'organisation',
  'publicity',
  'discipline',
  'disciplineSecretary',
  'committeeMember',
]

export const today = () => toField(serverNow()).slice(0, 10)

/** The organisations where the officer holds one of these posts, by id. */
export const postsOf = (roles = COMMITTEE) =>
  new Map(
    (useSession().me?.offices ?? [])
      .filter((it) => roles.includes(it.role) && it.node.startsWith('b-'))
      .map((it) => [it.node, it.nodeName]),
  )

/** Rows that the hub gives 50 at a time, from an offset. */
export const paged = <T>(items: T[], from?: string): Page<T> => ({
  items,
  next: items.length === PAGE ? `${Number(from ?? 0) + PAGE}` : undefined,
})

export function useReload(load: () => unknown) {
  let timer: ReturnType<typeof setTimeout> | undefined
  useNotice(['desk'], () => {
    clearTimeout(timer)
    timer = setTimeout(load, SETTLE_MS)
  })
  onUnmounted(() => clearTimeout(timer))
}

/** One view that follows changes. While it is read again, or if that fails, the old one stays. */
export function useView<T>(read: () => Promise<T>, options?: ReaderOptions) {
  const reader = useReader(read, options)
  useReload(reader.load)
  return reader
}

/** The page with the facts behind a figure of an organisation. */
export function factsOf(figure: string, node: string, year: number | string): string {
  if (figure === 'postsFilled') return `/org/offices?node=${node}`
  if (figure === 'participation') return `/org/participation?node=${node}&year=${year}`
  return ['duties', 'attendance', 'committeeMeetings', 'duesSettled'].includes(figure)
    ? `/org/year/${node}?year=${year}`
    : `/stats/${node}`
}
