<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { post } from '@/shared/api/http'
import type { DuesView } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useForm } from '@/shared/forms/useForm'
import { useSession } from '@/shared/stores/session'
import BigAmount from '@/member/dues/BigAmount.vue'
import BillFields from '@/member/dues/BillFields.vue'
import { useMoney } from '@/member/dues/money'
import { useBill } from '@/member/dues/useBill'

const props = defineProps<{ member: string; view: DuesView }>()
const emit = defineEmits<{ stale: [] }>()
const { t, monthsOf, amount } = useMoney()
const { choice, bill, asked } = useBill(() => props.view)
const taken = ref(false)
/** One's own cash is booked only when a second officer confirms it. */
const isOwn = useSession().me?.member === props.member
const { busy, refusal, submit, attach } = useForm(async () => {
  if (isOwn)
    await post('/api/me/dues/requests', {
      kind: 'ownCash',
      since: asked.value.upTo,
      fen: asked.value.fen,
    })
  else await post('/api/members/{id}/dues/cash', asked.value, { id: props.member })
  taken.value = true
})
// An earlier payment may have changed what is open.
watch(refusal, (it) => /^(dues\.|request\.changed)/.test(it?.rule ?? '') && emit('stale'))
/** Booking only what is left of the form would take money that nobody meant. */
const isSettled = computed(() => !!choice.upTo && !bill.value)
const known = new Set(props.view.receipts.map((it) => it.id))
const newReceipts = computed(() => props.view.receipts.filter((it) => !known.has(it.id)))
</script>

<template>
  <form :ref="attach" class="stack" @submit.prevent="isSettled || submit()">
    <div>
      <p class="quiet">
        {{ monthsOf(bill?.lines ?? []) }}
        <span v-if="choice.upTo > view.month" class="tag">{{ t('dues.states.ahead') }}</span>
      </p>
      <BigAmount :fen="asked.fen" />
    </div>
    <p v-if="taken" role="status" data-testid="cash-taken">
      {{ t(isOwn ? 'funds.ownCash.asked' : 'funds.cashTaken') }}
    </p>
    <template v-else>
      <BillFields v-if="!isOwn" :model-value="choice" :bills="view.bills" />
      <p v-for="it in newReceipts" :key="it.id" role="status" data-testid="cash-stored">
        {{ t('funds.cashStored', { amount: amount(it.fen) }) }}
      </p>
      <p v-if="isSettled" class="fault" role="alert">{{ t('funds.cashSettled') }}</p>
      <RefusalNote v-else :refusal="refusal" />
      <button class="button primary" :aria-busy="busy" :disabled="isSettled" data-testid="cash-take">
        {{ t(isOwn ? 'funds.ownCash.ask' : 'funds.takeCash') }}
      </button>
    </template>
  </form>
</template>
