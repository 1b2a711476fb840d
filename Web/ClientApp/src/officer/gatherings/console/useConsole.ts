import { computed, onMounted, onUnmounted, ref, shallowRef, watch } from 'vue'
import { readGathering, readTimeline } from '@/shared/api/gatherings'
import { get } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import type { ChairingView, Proceedings } from '@/shared/api/schema'
import type { Brief, Counts, Refusal, Timeline } from '@/shared/api/wire'
import { useEvent } from '@/shared/live/useEvent'
import { useRoom } from '@/member/gatherings/room/useRoom'
import { useRoster } from './useRoster'

const CHARTS_MS = 20_000
const DELTA_MS = 2_000

/** Everything the console shows of one gathering. All of it is read over HTTP first, so it is there after the end too. */
export function useConsole(id: string) {
  const brief = shallowRef<Brief>()
  const timeline = shallowRef<Timeline>()
  const chairing = shallowRef<ChairingView>()
  const planned = shallowRef<Proceedings>()
  const counts = shallowRef<Counts>()
  const refusal = ref<Refusal>()
  const chartsStale = ref(false)
  const room = useRoom(id, true)
  let soon: ReturnType<typeof setTimeout> | undefined

  async function refreshCharts() {
    try {
      timeline.value = await readTimeline(id)
      chartsStale.value = false
    } catch {
      chartsStale.value = true
    }
  }
  function chartsSoon() {
    soon ??= setTimeout(() => {
      soon = undefined
      void refreshCharts()
    }, DELTA_MS)
  }

  const roster = useRoster(id, room.seat, (next) => (counts.value = next), chartsSoon)

  const readChairing = async () => (chairing.value = await get('/api/gatherings/{id}/chair', { id }))

  async function load() {
    try {
      brief.value = await readGathering(id)
      planned.value = brief.value.proceedings
      if (brief.value.type === 'jointActivity') roster.filter.value = 'all'
      counts.value ??= brief.value.counts
      refusal.value = undefined
      if (brief.value.state !== 'planned') void refreshCharts()
      await readChairing()
    } catch (error) {
      refusal.value = refusalOf(error)
    }
  }
  onMounted(load)

  useEvent('news', (news) => {
    if (news.gathering.id !== id) return
    brief.value = news.gathering
    counts.value = news.gathering.counts
    void roster.load()
    readChairing().catch(() => undefined)
    chartsSoon()
  })
  // Frames carry the four figures each second; who may vote comes with the roster.
  watch(room.counts, (next) => {
    const held = counts.value
    if (next)
      counts.value = held ? { ...next, eligible: held.eligible, eligibleInside: held.eligibleInside } : next
  })

  const state = computed(() => {
    const known = brief.value?.state
    return known === 'signed' ? known : (room.brief.value?.state ?? known)
  })
  const proceedings = computed(() => (!room.brief.value && planned.value) || room.proceedings.value)
  /** Whether I lead the meeting now. Only kinds that vote have a single chair. */
  const chairs = computed(
    () =>
      !!chairing.value &&
      (!chairing.value.chairs.length || (proceedings.value.chair ?? chairing.value.chair).member === room.me),
  )
  const closesAt = computed(() => room.brief.value?.closesAt ?? brief.value?.closesAt ?? 0)
  const timer = setInterval(() => state.value === 'open' && void refreshCharts(), CHARTS_MS)
  onUnmounted(() => {
    clearInterval(timer)
    clearTimeout(soon)
  })

  return {
    id,
    brief,
    counts,
    proceedings,
    chairing,
    chairs,
    timeline,
    chartsStale,
    refusal,
    room,
    roster,
    state,
    closesAt,
    load,
  }
}
export type ConsoleView = ReturnType<typeof useConsole>
