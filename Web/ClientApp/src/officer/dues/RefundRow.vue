<script setup lang="ts">
import { computed } from 'vue'
import { post } from '@/shared/api/http'
import type { DuesRefund } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useMoney } from '@/member/dues/money'
import ConcernRow from '@/member/now/ConcernRow.vue'
import { useCommand } from '@/shared/forms/useCommand'

/** A refund that has not gone through. Only one that Hub has given up can be acted on. */
const props = defineProps<{ refund: DuesRefund; line: string }>()
const emit = defineEmits<{ repay: [] }>()
const { t, amount } = useMoney()
const word = computed(() => {
  if (props.refund.state === 'failed') return 'funds.refundFailed'
  return props.refund.state === 'processing' ? 'funds.refundSlow' : 'funds.refundStuck'
})
const { busy, refusal, submit } = useCommand(() =>
  post('/api/dues/refunds/{id}/retry', {}, { id: props.refund.id }),
)
</script>

<template>
  <ConcernRow
    :what="t(word, { amount: amount(refund.fen) })"
    :line="refund.code ? `${line} · ${refund.code}` : line"
  >
    <div v-if="refund.state === 'failed'" class="stack acts">
      <button type="button" class="button slim" :aria-busy="busy" @click="submit">
        {{ t('funds.retry') }}
      </button>
      <button type="button" class="button slim" @click="emit('repay')">{{ t('funds.kinds.repay') }}</button>
    </div>
  </ConcernRow>
  <li v-if="refusal"><RefusalNote :refusal="refusal" /></li>
</template>

<style scoped>
.acts {
  flex: none;
}
</style>
