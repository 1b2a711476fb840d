import { computed, reactive } from 'vue'
import type { DuesView } from '@/shared/api/schema'
import { billNow } from './useDues'

export interface BillChoice {
  /** Empty for an extra payment on its own. */
  upTo: string
  extra?: number
  note: string
}

/** What is about to be paid, by phone or in cash. */
export function useBill(view: () => DuesView, upTo = (billNow(view()) ?? view().bills[0])?.upTo ?? '') {
  const choice = reactive<BillChoice>({ upTo, note: '' })
  const bill = computed(() => view().bills.find((it) => it.upTo === choice.upTo))
  const asked = computed(() => ({
    ...choice,
    upTo: bill.value?.upTo,
    fen: (bill.value?.fen ?? 0) + (choice.extra ?? 0),
  }))
  return { choice, bill, asked }
}
