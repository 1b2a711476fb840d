import { defineStore } from 'pinia'
import { computed, reactive, ref } from 'vue'
import { pointsKey, readPoints } from '@/shared/api/points'
import type { PointEntry, PointsPush } from '@/shared/api/wire'
import { deviceStorage } from '@/shared/storage'
import { useOwn } from './own'

/** Points as they are awarded: each seq is counted once, however often it is pushed, and not again on the next device. */
export const usePoints = defineStore('points', () => {
  const own = useOwn()
  const here = ref<number | null>(null)
  const seen = computed(() => Math.max(here.value ?? 0, own.state?.points ?? 0) || null)
  const today = ref<number>()
  /** By what earned them: a gathering, or a message of it. */
  const earned = reactive(new Map<string, number>())
  const counted = reactive(new Set<number>())
  let member = ''

  const placeOf = (gathering: string, seq?: number | null) => `${gathering}/${seq ?? ''}`

  function begin(next: string): void {
    member = next
    const stored = Number(deviceStorage.getItem(pointsKey(member)))
    here.value = Number.isInteger(stored) && stored > 0 ? stored : null
    today.value = undefined
    earned.clear()
    counted.clear()
  }

  function count({ seq, points, source }: PointEntry): void {
    if (!source.gathering || counted.has(seq)) return
    counted.add(seq)
    const place = placeOf(source.gathering, source.seq)
    earned.set(place, (earned.get(place) ?? 0) + points)
  }
  /** What was earned before this page was opened. */
  const load = async () => (await readPoints()).entries.forEach(count)

  function pushed(push: PointsPush): void {
    count(push)
    if (seen.value !== null && push.seq <= seen.value) return
    here.value = push.seq
    deviceStorage.setItem(pointsKey(member), String(push.seq))
    own.see(push.seq)
    today.value = push.today
  }
  const replayed = (missed: PointsPush[]) => missed.forEach(pushed)
  const of = (gathering: string, seq?: number) => earned.get(placeOf(gathering, seq))

  /** Grows with each entry that this page learns of, by a push or by reading. */
  const known = computed(() => counted.size)

  return { seen, known, today, begin, load, pushed, replayed, of }
})
