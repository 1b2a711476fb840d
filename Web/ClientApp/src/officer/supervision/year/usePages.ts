import { computed, ref } from 'vue'

const PAGE = 50

/** Shows a branch's list, which comes whole, 50 lines at a time. */
export function usePages<T>(all: () => T[] | undefined) {
  const count = ref(PAGE)
  return {
    shown: computed(() => all()?.slice(0, count.value) ?? []),
    hasMore: computed(() => (all()?.length ?? 0) > count.value),
    more: () => (count.value += PAGE),
  }
}
