import { computed, onUnmounted, watch } from 'vue'
import { useReader } from '@/shared/reading/useReader'
import { readCounts, readCoverage, readDefinitions, readGrowth, type Line } from './api'
import { readDemonstrations, readTargets } from './coverage'
import { useNotice } from '@/shared/live/useNotice'
import { useLive } from '@/shared/stores/live'
import { useSession } from '@/shared/stores/session'

const SELDOM_MS = 30_000

/** Figures of one node: read, then read again when the hub says that they have changed. */
export function useStats(node: () => string, line: () => Line) {
  const live = useLive()
  const session = useSession()
  let watched: string | undefined
  let readAt = Date.now()

  const {
    data: counts,
    refusal,
    load: loadCounts,
  } = useReader(() => readCounts(node(), line()), { key: () => [node(), line()] })
  const { data: defined } = useReader(readDefinitions)
  // On the sector line a superior sees the figures of a node, and is refused everything else of it.
  const part = <T>(read: (id: string) => Promise<T>, of?: 'enterprises') =>
    useReader(async () => (session.has(of) ? read(node()) : undefined), {
      key: node,
      when: () => counts.value,
    })
  const coverage = part(readCoverage, 'enterprises')
  const growth = part(readGrowth)
  const targets = part(readTargets, 'enterprises')
  const units = part(readDemonstrations, 'enterprises')

  async function load(all = true) {
    await loadCounts()
    // Figures may change every second; history and coverage are read from the database, so seldom.
    if (!counts.value || (!all && Date.now() - readAt < SELDOM_MS)) return
    readAt = Date.now()
    await Promise.all([coverage, growth, targets, units].map((it) => it.load()))
  }
  const tell = (id: string, on: boolean) =>
    live.connection.invoke('WatchBranch', id, on).catch(() => undefined)
  function follow() {
    if (watched && watched !== node()) void tell(watched, false)
    watched = node()
    void tell(watched, true)
  }
  watch(node, follow)
  useNotice(['counts'], () => void load(false), node)
  useNotice(['coverage'], () => void load(), node)
  const offUp = live.connection.onUp(follow)
  onUnmounted(() => {
    offUp()
    if (watched) void tell(watched, false)
  })
  return {
    counts,
    coverage: coverage.data,
    growth: growth.data,
    targets: targets.data,
    units: units.data,
    definitions: computed(() => defined.value ?? []),
    refusal,
    load,
  }
}

export { percent } from '@/shared/format/percent'
