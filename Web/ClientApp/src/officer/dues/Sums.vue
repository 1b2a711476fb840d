<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/shared/api/http'
import type { DuesSum } from '@/shared/api/schema'
import Loaded from '@/member/dues/Loaded.vue'
import { figure, monthFromNow } from '@/member/dues/money'
import MonthField from '@/member/dues/MonthField.vue'
import { useFigures } from '@/member/dues/useFigures'
import FigureTable from '@/officer/dues/funds/FigureTable.vue'

const props = defineProps<{ id: string }>()
const month = ref(monthFromNow())
const desk = useFigures(() => get('/api/nodes/{id}/dues', { id: props.id, month: month.value }), {
  key: () => [month.value, props.id],
})
const sumOf = ({ fen, rounded }: DuesSum) => (fen === undefined ? '—' : figure(fen, rounded))

/** Only the signs that the table shows are explained. */
function notesOn(sums: DuesSum[]) {
  const notes = {
    batchLine: sums.some((it) => it.batched),
    reliefLine: sums.some((it) => it.fen !== undefined && it.rounded && !it.batched),
    exactLine: sums.some((it) => it.batched || (it.rounded && it.fen !== undefined)),
    waitLine: sums.some((it) => it.fen === undefined && it.batched),
    fewLine: sums.some((it) => it.fen === undefined && !it.batched),
  }
  return Object.entries(notes).flatMap(([key, shown]) => (shown ? [key] : []))
}
</script>

<template>
  <MonthField v-model="month" :label="$t('dues.months')" :from="-24" :to="0" />
  <Loaded v-slot="{ data }" :figures="desk" timed>
    <p v-if="data.sums[0]?.members">
      {{ $t('funds.settledLine', { settled: data.sums[0].settled, all: data.sums[0].members }) }}
    </p>
    <p v-for="it in notesOn(data.sums)" :key="it" class="small quiet">{{ $t(`funds.${it}`) }}</p>
    <FigureTable
      class="card"
      :words="['unit']"
      :numbers="['paid', 'unpaid', 'sum']"
      :depths="data.sums.map((it) => it.depth)"
      :rows="data.sums.map((it) => [it.name, it.paid, it.members - it.paid, sumOf(it)])"
    />
  </Loaded>
</template>
