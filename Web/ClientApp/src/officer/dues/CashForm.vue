<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { DuesView } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useSubmit } from '@/shared/components/useSubmit'
import BigAmount from '@/member/dues/BigAmount.vue'
import BillFields from '@/member/dues/BillFields.vue'
import { useMoney } from '@/member/dues/money'
import { useBill } from '@/member/dues/useBill'

const props = defineProps<{ member: string; view: DuesView }>()
const { t, monthsOf } = useMoney()
const { choice, bill, asked } = useBill(() => props.view)
const taken = ref(false)
const { busy, refusal, submit, renew } = useSubmit(async (requestId) => {
  await post('/api/members/{id}/dues/cash', { requestId, ...asked.value }, { id: props.member })
  taken.value = true
})
</script>

<template>
  <form class="stack" @submit.prevent="submit" @input="renew">
    <div>
      <p class="quiet">
        {{ monthsOf(bill?.lines ?? []) }}
        <span v-if="choice.upTo > view.month" class="tag">{{ t('dues.states.ahead') }}</span>
      </p>
      <BigAmount :fen="asked.fen" />
    </div>
    <p v-if="taken" role="status" data-testid="cash-taken">{{ t('funds.cashTaken') }}</p>
    <template v-else>
      <BillFields :model-value="choice" :bills="view.bills" />
      <RefusalNote :refusal="refusal" />
      <button class="button primary" :aria-busy="busy" data-testid="cash-take">
        {{ t('funds.takeCash') }}
      </button>
    </template>
  </form>
</template>
