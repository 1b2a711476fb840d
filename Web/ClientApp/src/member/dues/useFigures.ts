import { computed, onUnmounted, proxyRefs } from 'vue'
import { isLasting } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import { useNotice } from '@/shared/live/useNotice'
import { useReader, type ReaderOptions } from '@/shared/reading/useReader'

export interface Figures<T> {
  data?: T
  /** When `data` was read. */
  at: number
  refusal?: Refusal
  busy: boolean
  load: () => Promise<void>
}

/** A reader as `Loaded` shows it. Amounts are gone as soon as the right to see them is. */
export function figuresOf<T>(read: () => Promise<T>, options?: ReaderOptions): Figures<T> {
  const { data, at, failure, busy, load } = useReader(read, options)
  const shown = computed(() => (failure.value && isLasting(failure.value) ? undefined : data.value))
  return proxyRefs({ data: shown, at: computed(() => at.value ?? 0), refusal: failure, busy, load })
}

/** A thousand people may pay within a minute: their notices are gathered into one reading. */
const GATHER_MS = 700

/** Also reads again when the hub sends a notice of these kinds. */
export function useFigures<T>(
  read: () => Promise<T>,
  { kinds = ['funds', 'paid'], ...options }: ReaderOptions & { kinds?: string[] } = {},
): Figures<T> {
  const figures = figuresOf(read, options)
  let timer: ReturnType<typeof setTimeout> | undefined
  useNotice(kinds, () => {
    timer ??= setTimeout(() => {
      timer = undefined
      void figures.load()
    }, GATHER_MS)
  })
  onUnmounted(() => clearTimeout(timer))
  return figures
}
