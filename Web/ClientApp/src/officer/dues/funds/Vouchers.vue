<script setup lang="ts">
import { ref } from 'vue'
import { get, link } from '@/shared/api/http'
import type { VoucherLine } from '@/shared/api/schema'
import { monthFromNow, useMoney, yuan } from '@/member/dues/money'
import MonthField from '@/member/dues/MonthField.vue'
import FigureTable from './FigureTable.vue'
import Paged from './Paged.vue'
import { useAccounts } from './useAccounts'

const props = defineProps<{ id: string }>()
const { t } = useMoney()
const { nameOf } = useAccounts()
const month = ref(monthFromNow())
const read = (page: number) => get('/api/books/{id}/vouchers', { id: props.id, month: month.value, page })

/** Only a voucher's first line repeats what all its lines share. */
const rowOf = (it: VoucherLine, at: number, all: VoucherLine[]) => [
  ...(all[at - 1]?.number === it.number
    ? ['', '', '']
    : [it.day.slice(5).replace('-', '/'), it.number, it.memo]),
  nameOf(it.account, it.month),
  it.name,
  t(`dues.sources.${it.source}`),
  it.fen > 0 ? yuan(it.fen) : '',
  it.fen < 0 ? yuan(-it.fen) : '',
]
</script>

<template>
  <MonthField v-model="month" :label="t('dues.months')" :from="-60" :to="0" />
  <a
    class="button"
    :href="link('/api/nodes/{id}/funds/report.xlsx', { id, year: Number(month.slice(0, 4)) })"
    download
    >{{ t('dues.export') }}</a
  >
  <Paged v-slot="{ items }" :read="read" :filter="month">
    <FigureTable
      :words="['day', 'voucher', 'memo', 'account', 'unit', 'source']"
      :numbers="['debit', 'credit']"
      :rows="items.map(rowOf)"
    />
  </Paged>
</template>
