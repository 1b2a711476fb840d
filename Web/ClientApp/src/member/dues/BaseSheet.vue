<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import Purpose from '@/member/registry/data/Purpose.vue'
import { post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'
import { monthFromNow, useMoney, yuan } from './money'
import MoneyField from './MoneyField.vue'
import MonthField from './MonthField.vue'
import { baseOf, INCOMES, itemsOf } from './payslip'
import SelectField from './SelectField.vue'

/** Works out a base on the device and sends only the result: as a proposal, or for `member` as the finance officer. */
const props = defineProps<{ from?: string; member?: string }>()
const emit = defineEmits<{ close: [] }>()
const { t, options } = useMoney()
const income = ref<(typeof INCOMES)[number]>('monthly')
const since = ref(props.from ?? monthFromNow())
const currency = ref('CNY')
const payslip = reactive<Record<string, number | undefined>>({})
const items = computed(() => itemsOf(income.value, !!props.member))
const fen = computed(() =>
  baseOf(
    income.value,
    items.value.map((it) => payslip[it] ?? 0),
  ),
)

async function send() {
  const base = {
    income: income.value,
    fen: fen.value,
    currency: currency.value.trim().toUpperCase(),
    since: since.value,
  }
  if (props.member) await post('/api/members/{id}/dues/base', base, { id: props.member })
  else await post('/api/me/dues/requests', { ...base, kind: 'base' })
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="`${t('dues.base')} ${fen ? yuan(fen) : ''}`"
    :confirm="member ? t('act.save') : t('dues.send')"
    testid="base-send"
    :run="send"
    @close="emit('close')"
  >
    <p v-if="!member" class="small quiet">{{ t('dues.payslipLine') }}</p>
    <SelectField v-model="income" :label="t('dues.income')" :options="options('dues.incomes', INCOMES)" />
    <div class="two">
      <MoneyField
        v-for="(it, index) in items"
        :key="it"
        v-model="payslip[it]"
        :label="t(`dues.payslip.${it}`)"
        :optional="index > 0 && income !== 'selfEmployed'"
      />
      <Field v-if="items.length" v-model="currency" :label="t('dues.currency')" />
    </div>
    <Purpose of="income" />
    <MonthField v-model="since" :label="t('dues.since')" :from="-35" :to="11" />
  </FormSheet>
</template>

<style scoped>
.two {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  align-items: end;
  gap: 12px;
}
</style>
