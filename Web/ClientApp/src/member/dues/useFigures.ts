import { onUnmounted, shallowReactive, watch, type WatchSource } from 'vue'
import { isLasting, refusalOf } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import { useNotice } from '@/shared/live/useNotice'

export interface Figures<T> {
  data?: T
  /** When `data` was read. */
  at: number
  refusal?: Refusal
  busy: boolean
  load: () => Promise<void>
}

/** Figures that stay visible while newer ones load, or fail to. An answer that was overtaken is dropped. */
export function figuresOf<T>(read: () => Promise<T>): Figures<T> {
  let asked = 0
  const figures: Figures<T> = shallowReactive({
    at: 0,
    busy: false,
    async load() {
      const turn = ++asked
      figures.busy = true
      const next = await read().then(
        (data) => ({ data, at: Date.now(), refusal: undefined }),
        (error: unknown) => {
          const refusal = refusalOf(error)
          return { refusal, data: isLasting(refusal) ? undefined : figures.data }
        },
      )
      if (turn === asked) Object.assign(figures, next, { busy: false })
    },
  })
  return figures
}

/** A thousand people may pay within a minute: their notices are gathered into one reading. */
const GATHER_MS = 700

/** Reads now, when a source changes, and when the hub sends a notice of these kinds. */
export function useFigures<T>(
  read: () => Promise<T>,
  sources: WatchSource[] = [],
  kinds = ['funds', 'paid'],
) {
  const figures = figuresOf(read)
  let timer: ReturnType<typeof setTimeout> | undefined
  void figures.load()
  watch(sources, figures.load)
  useNotice(kinds, () => {
    timer ??= setTimeout(() => {
      timer = undefined
      void figures.load()
    }, GATHER_MS)
  })
  onUnmounted(() => clearTimeout(timer))
  return figures
}
