import { watch } from 'vue'
import type { HallSlide, SlideView } from '@/shared/api/schema'

export type ReadPage = (deck: string, page: number, large: boolean) => Promise<SlideView>

const MAX_KEPT_PAGES = 24
/** Thousands of phones fetch the next page within this time, and not in one instant. */
export const SPREAD_MS = 5_000

/** Keeps the pages that were used last. One that failed is asked for again. */
export function keepPages(read: ReadPage): ReadPage {
  const kept = new Map<string, Promise<SlideView>>()
  return (deck, page, large) => {
    const key = `${deck}/${page}/${large}`
    const answer = kept.get(key) ?? read(deck, page, large)
    answer.catch(() => kept.delete(key))
    kept.delete(key)
    kept.set(key, answer)
    if (kept.size > MAX_KEPT_PAGES) kept.delete(kept.keys().next().value!)
    return answer
  }
}

/** Fetches the page after the one on stage, at a random moment within `spread`. */
export function useFetchAhead(
  read: ReadPage,
  slide: () => HallSlide,
  large: () => boolean,
  spread: () => number,
): void {
  watch(
    [() => slide().deck, () => slide().page, large],
    ([deck, page], _, onCleanup) => {
      if (page >= slide().pages) return
      const timer = setTimeout(
        () => read(deck, page + 1, large()).catch(() => undefined),
        Math.random() * spread(),
      )
      onCleanup(() => clearTimeout(timer))
    },
    { immediate: true },
  )
}
