<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get, post } from '@/shared/api/http'
import type { DuesPolicy, ExchangeRate } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import FactList from '@/member/dues/FactList.vue'
import Loaded from '@/member/dues/Loaded.vue'
import { yuan, monthFromNow, rateText, useMoney } from '@/member/dues/money'
import MoneyField from '@/member/dues/MoneyField.vue'
import MonthField from '@/member/dues/MonthField.vue'
import Field from '@/shared/forms/Field.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useFigures } from '@/member/dues/useFigures'
import { fieldsUnder, useEdit } from '@/shared/forms/edits/useEdit'
import AccountFields from './AccountFields.vue'

const AMOUNTS = [
  ['farmerFen', 20, 100],
  ['leastFen', 1, 100],
] as const
const NUMBERS = [
  ['remitPercent', 0, 100],
  ['reportMonth', 1, 12],
  ['baseYears', 1, 30],
  ['voucherYears', 10, 100],
] as const
const SWITCHES = ['yearly', 'foreign', 'abroadRests', 'retiredByBranch'] as const

const { t, date, month, accountName } = useMoney()
const all = useFigures(() => get('/api/dues/policies'))
const edit = useEdit(
  {
    ...fieldsUnder('funds.policy', [...NUMBERS.map(([key]) => key), ...SWITCHES]),
    farmerFen: ['funds.policy.farmerFen', yuan],
    leastFen: ['funds.policy.leastFen', yuan],
    accounts: [
      'funds.policy.accounts',
      (rules: DuesPolicy['accounts']) =>
        rules?.map((it) => [it.name || accountName(it.account), it.closed ? t('funds.policy.closed') : '']),
    ],
  },
  async () => {
    const { policies } = await get('/api/dues/policies')
    return { ...policies.at(-1)!, version: policies.length }
  },
)
const policy = ref<DuesPolicy>()
const rate = ref<{ currency: string; month: string; millionths?: number; seen: ExchangeRate[] }>()
const currency = computed(() => rate.value?.currency.toUpperCase())
const rateEdit = useEdit({ millionths: ['funds.policy.parity', rateText] })
watch([currency, () => rate.value?.month], ([code, first]) =>
  rateEdit.begin({
    millionths: rate.value?.seen.find((it) => it.currency === code && it.month === first)?.millionths,
  }),
)

async function save() {
  if (rate.value)
    await rateEdit.save(
      { month: rate.value.month, currency: currency.value!, millionths: rate.value.millionths! },
      (values, was) => post('/api/dues/rates', { ...values, was }),
    )
  else await edit.save(policy.value!, (values) => post('/api/dues/policies', { policy: values }))
  policy.value = rate.value = undefined
  await all.load()
}
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <Loaded v-slot="{ data }" :figures="all">
      <div v-if="data.maySet" class="row">
        <button
          type="button"
          class="button"
          data-testid="policy-new"
          @click="
            policy = edit.begin({
              ...data.policies.at(-1)!,
              version: data.policies.length,
              since: monthFromNow(1),
              source: '',
            })
          "
        >
          {{ t('funds.policy.new') }}
        </button>
        <button
          type="button"
          class="button"
          @click="rate = { currency: 'USD', month: monthFromNow(), seen: data.rates }"
        >
          {{ t('funds.policy.newRate') }}
        </button>
      </div>
      <details
        v-for="(it, index) in [...data.policies].reverse()"
        :key="it.version"
        class="card fold"
        :open="!index"
      >
        <summary>{{ t('funds.policy.version', { n: it.version + 1, t: date(it.since) }) }}</summary>
        <FactList
          :rows="[
            [t('funds.policy.source'), it.source],
            ...NUMBERS.map(([key]) => [t(`funds.policy.${key}`), `${it[key]}`]),
            ...SWITCHES.map((key) => [t(`funds.policy.${key}`), it[key] ? t('funds.yes') : t('funds.no')]),
            ...(it.accounts ?? []).map(({ account, name, closed }) => [
              `${t('funds.columns.account')} · ${accountName(account)}`,
              closed ? `${name} ${t('funds.policy.closed')}` : name,
            ]),
          ]"
        />
      </details>
      <section v-if="data.rates.length" class="card stack">
        <h2>{{ t('dues.rate') }}</h2>
        <FactList
          :rows="data.rates.map((it) => [`${month(it.month)} ${it.currency}`, rateText(it.millionths)])"
        />
      </section>
    </Loaded>
    <FormSheet
      v-if="policy"
      :title="t('funds.policy.new')"
      :confirm="t('act.save')"
      testid="policy-save"
      :run="save"
      @close="policy = undefined"
    >
      <Field
        v-model="policy.source"
        testid="policy-source"
        :label="t('funds.policy.source')"
        limit="DuesPolicy.source"
      />
      <MonthField v-model="policy.since" :label="t('dues.since')" :from="1" :to="13" />
      <MoneyField
        v-for="[key, min, max] in AMOUNTS"
        :key="key"
        v-model="policy[key]"
        :label="t(`funds.policy.${key}`)"
        :within="[min, max]"
      />
      <Field
        v-for="[key, min, max] in NUMBERS"
        :key="key"
        v-model="policy[key]"
        :label="t(`funds.policy.${key}`)"
        type="number"
        :min="min"
        :max="max"
      />
      <label v-for="key in SWITCHES" :key="key"
        ><input v-model="policy[key]" type="checkbox" /> {{ t(`funds.policy.${key}`) }}</label
      >
      <AccountFields v-model="policy.accounts" />
    </FormSheet>
    <FormSheet
      v-if="rate"
      :title="t('funds.policy.newRate')"
      :confirm="t('act.save')"
      testid="rate-save"
      :run="save"
      @close="rate = undefined"
    >
      <Field v-model="rate.currency" :label="t('dues.currency')" />
      <MonthField v-model="rate.month" :label="t('dues.months')" :from="-24" :to="1" />
      <MoneyField v-model="rate.millionths" :label="t('funds.policy.parity')" :places="6" />
    </FormSheet>
  </div>
</template>
