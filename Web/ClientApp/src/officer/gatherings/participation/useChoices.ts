import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { toField } from '@/shared/format/time'
import { useNow } from '@/shared/live/clock'
import { parseFilter, type Filter } from './filters'
import { parseMonth, toMonth, yearOf } from './months'

export interface OpenCell {
  node: string
  month: string
}

/** What the reader has chosen. It is kept in the address, so that a reload or a link leads back to it. */
export function useChoices(firstNode: () => string) {
  const [route, router] = [useRoute(), useRouter()]
  const { path } = route
  // While another page opens, the address is no longer this one's.
  const query = computed<typeof route.query>((last) => (route.path === path ? route.query : last!))
  const choose = (changes: Record<string, string | number | undefined>) =>
    void router.replace({ query: { ...query.value, ...changes } })
  const now = useNow()
  const running = computed(() => toField(now.value).slice(0, 7))

  const node = computed({
    get: () => String(query.value.node ?? firstNode()),
    set: (node) => choose({ node, cell: undefined }),
  })
  const year = computed({
    get: () => yearOf(parseMonth(`${String(query.value.year)}-01`) ?? running.value),
    set: (year) =>
      choose({ year, month: year === yearOf(running.value) ? running.value.slice(5) : undefined }),
  })
  /** The month of the top line. In the running year the hub picks one, until the reader does. */
  const month = computed({
    get() {
      const chosen = parseMonth(toMonth(year.value, Number(query.value.month)))
      return chosen ?? (year.value < yearOf(running.value) ? toMonth(year.value, 12) : undefined)
    },
    set: (month) => choose({ year: month?.slice(0, 4), month: month?.slice(5) }),
  })
  const filter = computed<Filter>({
    get: () => parseFilter(query.value.kinds),
    set: (filter) => choose({ kinds: filter === 'all' ? undefined : filter }),
  })
  const cell = computed<OpenCell | undefined>({
    get() {
      const [node, text] = String(query.value.cell ?? '').split('.')
      const month = parseMonth(text)
      return node && month ? { node, month } : undefined
    },
    set: (cell) => choose({ cell: cell && `${cell.node}.${cell.month}` }),
  })
  return { running, node, year, month, filter, cell }
}
