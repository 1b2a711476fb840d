<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/shared/api/http'
import type { MoneyDesk, PayerLine } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import { useRead } from '@/shared/live/useRead'
import { monthFromNow, useMoney } from '@/member/dues/money'
import MonthField from '@/member/dues/MonthField.vue'
import SelectField from '@/member/dues/SelectField.vue'
import { inNameOrder, nameOf } from '@/shared/pages/people'
import ConcernRow from '@/member/now/ConcernRow.vue'
import Paged from '@/officer/dues/funds/Paged.vue'
import PayerSheet from './PayerSheet.vue'

/** Names without amounts. Opening one is a look, which the member is notified of. */
const props = defineProps<{ desk: MoneyDesk; arrears: boolean }>()
const { t, options } = useMoney()
const route = useRoute()
const only = ref(props.arrears ? 'arrears' : String(route.query.only ?? 'all'))
const [name, month] = [ref(''), ref(monthFromNow())]
const chosen = ref<PayerLine>()
const read = (page: number) =>
  get('/api/nodes/{id}/dues/payers', {
    id: props.desk.id,
    only: only.value,
    name: name.value,
    month: month.value,
    page,
  })
const byBranch = (lines: PayerLine[]) =>
  inNameOrder(lines).sort((a, b) => a.branch.localeCompare(b.branch, 'zh'))
if (props.arrears) useRead('arrears')
</script>

<template>
  <div v-if="!arrears" class="filters">
    <Field v-model="name" :label="t('dues.name')" optional />
    <SelectField
      v-model="only"
      :label="t('funds.show')"
      :options="options('funds.only', ['all', 'unpaid', 'paid', 'unpriced'])"
    />
    <MonthField
      v-if="only === 'paid' || only === 'unpaid'"
      v-model="month"
      :label="t('dues.months')"
      :from="-24"
      :to="0"
    />
  </div>
  <p class="small quiet">{{ desk.finance ? t('funds.lookLine') : t('funds.arrearsLine') }}</p>
  <Paged v-slot="{ items }" :read="read" :filter="only + name + month">
    <ul class="list" data-testid="dues-payers">
      <ConcernRow
        v-for="it in byBranch(items)"
        :key="it.member"
        :what="nameOf(it)"
        :line="it.overdue ? `${it.branch} · ${t('funds.overdue', { n: it.overdue })}` : it.branch"
      >
        <button v-if="desk.finance" type="button" class="button slim" @click="chosen = it">
          {{ t('funds.handle') }}
        </button>
      </ConcernRow>
    </ul>
  </Paged>
  <PayerSheet v-if="chosen" :member="chosen.member" :name="nameOf(chosen)" @close="chosen = undefined" />
</template>

<style scoped>
.filters {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(9rem, 1fr));
  gap: 12px;
}
</style>
