import { onUnmounted, ref, shallowRef, watch } from 'vue'
import { get, listenForRefusals, post } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import type { Operator } from '@/shared/api/schema'
import { reconnects } from '@/shared/api/unreachable'
import type { Refusal } from '@/shared/api/wire'
import { isHeld, hasUnsentText, startAnew } from '@/shared/forms/unsent'

const SIGNED_OUT = 'operator.signed-out'

/** Which operator is signed in: undefined until the hub has said so, null if nobody is. */
export function useOperator() {
  const operator = shallowRef<Operator | null>()
  const refusal = ref<Refusal>()
  /** The session ran out while a page was open. */
  const expired = ref(false)
  onUnmounted(
    listenForRefusals((error) => {
      if (error.refusal.rule !== SIGNED_OUT) return
      expired.value ||= Boolean(operator.value)
      isHeld.value = !!operator.value && hasUnsentText()
      if (!isHeld.value) operator.value = null
    }),
  )

  async function load() {
    try {
      operator.value = await get('/api/admin/me')
    } catch (error) {
      refusal.value = refusalOf(error)
    }
  }
  function signedIn(next: Operator) {
    if (isHeld.value && next.name !== operator.value?.name) return startAnew()
    operator.value = next
    isHeld.value = expired.value = false
    reconnects.value++
  }
  watch(isHeld, (held) => !held && expired.value && (operator.value = null))

  async function signOut() {
    await post('/api/admin/sign-out', {})
    operator.value = null
    expired.value = false
  }
  void load()
  return { operator, refusal, expired, load, signedIn, signOut }
}
