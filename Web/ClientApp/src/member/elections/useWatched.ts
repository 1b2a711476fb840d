import { useNodeNotices } from '@/shared/live/useNodeNotices'
import { useReader } from '@/shared/reading/useReader'

/** Reads something about a node's elections or evaluations, and again whenever one of them changes. */
export function useWatched<T>(read: () => Promise<T>, node: (data: T) => string) {
  const loaded = useReader(read)
  useNodeNotices(
    () => (loaded.data.value ? [node(loaded.data.value)] : []),
    ['election', 'election-news'],
    loaded.load,
    loaded.load,
  )
  return loaded
}
