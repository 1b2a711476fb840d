<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { post } from '@/shared/api/http'
import type { DuesView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import BigAmount from './BigAmount.vue'
import BillFields from './BillFields.vue'
import ChannelPicker from './ChannelPicker.vue'
import { useMoney } from './money'
import SelectField from './SelectField.vue'
import { useBill } from './useBill'

const props = defineProps<{ view: DuesView; upTo?: string }>()
const { t, month, monthsOf, amount } = useMoney()
const router = useRouter()
const { choice, bill, asked } = useBill(() => props.view, props.upTo)
const payeeId = ref(props.view.payees[0]?.id ?? '')
const payee = computed(() => props.view.payees.find((it) => it.id === payeeId.value))
const channel = ref(
  payee.value?.channels.find((it) => it === props.view.lastChannel) ?? payee.value?.channels[0],
)

async function pay() {
  const { id, url } = await post('/api/me/dues/orders', {
    ...asked.value,
    channel: channel.value,
    host: payee.value?.host ? payeeId.value : undefined,
  })
  if (url) location.assign(url)
  else await router.push({ path: '/me/dues', query: { order: id } })
}
</script>

<template>
  <FormSheet
    :title="bill ? t('dues.payTitle', { month: monthsOf(bill.lines) }) : t('dues.title')"
    :confirm="t('dues.payAmount', { amount: amount(asked.fen) })"
    :blocked="asked.fen > 0 && !payee?.channels.length"
    testid="dues-pay"
    foot="wide"
    :run="pay"
  >
    <div>
      <BigAmount :fen="asked.fen" />
      <p class="quiet">{{ t('dues.payTo', { name: payee?.name }) }}</p>
      <p
        v-for="it in bill?.lines.filter((line) => line.paidBefore !== undefined)"
        :key="it.month"
        class="small quiet"
      >
        {{ t('dues.difference', { month: month(it.month) }) }} {{ amount(it.fen) }}
      </p>
    </div>
    <SelectField
      v-if="view.payees.length > 1"
      v-model="payeeId"
      :label="t('dues.payee')"
      :options="view.payees.map((it) => [it.id, it.name] as const)"
    />
    <ChannelPicker v-if="payee" v-model="channel" :channels="payee.channels" :simulated="payee.simulated" />
    <BillFields :model-value="choice" :bills="view.bills" :open="!!upTo || !view.bills.length" />
  </FormSheet>
</template>
