import { computed, watch } from 'vue'
import { get } from '@/shared/api/http'
import type { DuesView } from '@/shared/api/schema'
import { useLiveRead } from '@/shared/live/useNotice'
import { useSession } from '@/shared/stores/session'
import { useSaved } from '@/member/now/saved'
import { figuresOf } from './useFigures'

/** Kept between pages for when the phone is offline, and in memory only: the amount tells the income. */
let kept: { member?: string; answer: DuesView; at: number } | undefined

/** The bill for everything up to this month. */
export const billNow = (view: DuesView) => view.bills.filter((it) => it.upTo <= view.month).at(-1)

/** The member's own dues, and the one state that sums them up. */
export function useDues() {
  const member = useSession().me?.member
  const dues = figuresOf(() => get('/api/me/dues'), {
    when: () => false,
    kept: kept?.member === member ? kept : undefined,
  })
  watch(
    () => dues.data,
    (answer) => (kept = answer && { member, answer, at: dues.at }),
  )
  useLiveRead(['dues'], dues.load)

  const current = computed(() => dues.data?.months.find((it) => it.month === dues.data!.month))
  const bill = computed(() => dues.data && billNow(dues.data))
  const state = computed(() => {
    const view = dues.data
    if (!view) return undefined
    if (view.locked) return 'locked'
    if (view.confirming) return 'confirming'
    if (view.months.some((it) => it.state === 'due' || it.state === 'overdue')) return 'due'
    if (view.months.some((it) => it.state === 'needsConsent')) return 'needsConsent'
    if (current.value) return current.value.state
    if (view.elsewhere) return 'elsewhere'
    return view.months.length ? 'none' : view.payees.length ? 'unpriced' : undefined
  })
  const unpaid = computed(() => ['due', 'confirming', 'needsConsent'].includes(state.value ?? ''))
  useSaved('dues', () => dues.data && { state: state.value, unpaid: unpaid.value, at: dues.at })
  return { dues, current, bill, state, unpaid }
}
