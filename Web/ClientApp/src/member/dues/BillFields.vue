<script setup lang="ts">
import type { DuesView } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import { useMoney } from './money'
import MoneyField from './MoneyField.vue'
import SelectField from './SelectField.vue'
import type { BillChoice } from './useBill'

/** Folded away, because Hub never suggests paying more. */
defineProps<{ bills: DuesView['bills'] }>()
const choice = defineModel<BillChoice>({ required: true })
const { t, monthsOf, amount } = useMoney()
const CENTRE_FEN = 100_000
</script>

<template>
  <details class="fold" data-optional>
    <summary>{{ t('dues.change') }}</summary>
    <div class="stack">
      <SelectField
        v-model="choice.upTo"
        :label="t('dues.months')"
        :options="[
          ...bills.map((it) => [it.upTo, `${monthsOf(it.lines)} · ${amount(it.fen)}`] as const),
          ['', t('dues.noMonth')],
        ]"
      />
      <MoneyField v-model="choice.extra" :label="t('dues.extraField')" optional />
      <Field
        v-if="(choice.extra ?? 0) >= CENTRE_FEN"
        v-model="choice.note"
        :label="t('dues.centreNote')"
        limit="PayDues.note"
      />
    </div>
  </details>
</template>
