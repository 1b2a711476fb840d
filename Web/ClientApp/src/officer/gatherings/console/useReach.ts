import { computed, onUnmounted, shallowRef, watch } from 'vue'
import { readReached } from '@/shared/api/gatherings'
import type { AbsentReach } from '@/shared/api/schema'
import { useNotice } from '@/shared/live/useNotice'

/** The hub goes through the whole roster for it, so it is asked at most this often. */
const APART_MS = 3_000

/**
 * How far the summons has got among those who are absent, as the hub knows it. Only who summoned is told of changes, so it is
 * also read while somebody's turn is yet to come.
 */
export function useReach(id: string, absent: () => number | undefined) {
  const figures = shallowRef<AbsentReach>()
  const lines = computed(() => new Map(figures.value?.lines.map((it) => [it.member, it])))
  let timer: ReturnType<typeof setTimeout> | undefined
  let resting = false
  let wanted = false
  let gone = false

  async function read(): Promise<void> {
    wanted = resting
    if (resting || gone || absent() === undefined) return
    resting = true
    figures.value = await readReached(id).then(
      (it) => it.absent,
      () => figures.value,
    )
    timer = setTimeout(() => {
      resting = false
      if (wanted || figures.value?.waiting) void read()
    }, APART_MS)
  }
  useNotice(['reached'], read, () => id)
  watch(absent, read, { immediate: true })
  onUnmounted(() => {
    gone = true
    clearTimeout(timer)
  })
  return { figures, lines, read }
}
export type ReachView = ReturnType<typeof useReach>
