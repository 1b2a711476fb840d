import { get } from '@/shared/api/http'
import { today, useMoney } from '@/member/dues/money'
import { useFigures } from '@/member/dues/useFigures'
import { isAdded } from './entries'

/** The chart of accounts under the policy of a day. */
export function useAccounts() {
  const { accountName } = useMoney()
  const all = useFigures(() => get('/api/dues/policies'), { kinds: [] })
  const rulesOn = (day: string) => all.data?.policies.filter((it) => it.since <= day).at(-1)?.accounts
  return {
    nameOf: (account: string, day = today()) => accountName(account, rulesOn(day)),
    isClosed: (account: string) =>
      rulesOn(today())?.find((it) => it.account === account)?.closed ?? isAdded(account),
  }
}
