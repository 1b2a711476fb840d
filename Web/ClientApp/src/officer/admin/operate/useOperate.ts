import { computed, onUnmounted, type ComputedRef } from 'vue'
import { useReader } from '@/shared/reading/useReader'
import { readOperate } from './api'
import type { NodeSample } from '@/shared/api/wire'
import { keep, latest, moments } from './samples'

const EVERY_MS = 2_000

/** The hub's own figures, asked for every two seconds while the page is in sight. */
export function useOperate() {
  const { data, failure, busy, load } = useReader(
    async () => {
      const view = await readOperate(samples.value.at(-1)?.at)
      return { ...view, samples: keep(samples.value, view.samples) }
    },
    { isLive: true },
  )
  const samples: ComputedRef<NodeSample[]> = computed((): NodeSample[] => data.value?.samples ?? [])

  const refresh = () => document.hidden || busy.value || load()
  const timer = setInterval(refresh, EVERY_MS)
  document.addEventListener('visibilitychange', refresh)
  onUnmounted(() => {
    clearInterval(timer)
    document.removeEventListener('visibilitychange', refresh)
  })

  return {
    rooms: computed(() => data.value?.gatherings),
    refusal: failure,
    at: computed(() => data.value?.at ?? 0),
    load,
    nodes: computed(() => latest(samples.value)),
    moments: computed(() => moments(samples.value)),
  }
}
