<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/shared/api/http'
import type { DuesRequest, DuesWorklist, MoneyDesk, WrongReceipt } from '@/shared/api/schema'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useSession } from '@/shared/stores/session'
import Loaded from '@/member/dues/Loaded.vue'
import { receiptNumber, topicOf, useMoney, yuan } from '@/member/dues/money'
import { useFigures } from '@/member/dues/useFigures'
import ConcernRow from '@/member/now/ConcernRow.vue'
import type { Draft } from '@/officer/dues/funds/entries'
import EntrySheet from '@/officer/dues/funds/EntrySheet.vue'
import { nameOf } from '@/shared/pages/people'
import ConfirmMany from './ConfirmMany.vue'
import DecideSheet from './DecideSheet.vue'
import Grants from './Grants.vue'
import NoFinanceOfficer from './NoFinanceOfficer.vue'
import PayerSheet from './PayerSheet.vue'
import RefundRow from './RefundRow.vue'

const props = defineProps<{ desk: MoneyDesk }>()
const { t, date, amount } = useMoney()
const session = useSession()
const work = useFigures(() => get('/api/nodes/{id}/dues', { id: props.desk.id }), {
  key: () => props.desk.id,
})
const request = ref<DuesRequest>()
const wrong = ref<WrongReceipt>()
const draft = ref<Draft>()
const isEmpty = ({ missingBases, ...lists }: DuesWorklist) =>
  !missingBases && Object.values(lists).every((it) => !it.length)
const paymentLine = (it: { channel: string; id: string }, at: number | string) =>
  `${t(`dues.channels.${it.channel}`)} · ${date(at)} · ${it.id}`
</script>

<template>
  <Loaded v-slot="{ data: { worklist: data, granted } }" :figures="work" timed>
    <ConfirmMany :requests="data.requests" @done="work.load" />
    <StateBlock v-if="isEmpty(data)" class="card" :title="t('funds.nothing')" :text="t('funds.nothingLine')">
      <NoFinanceOfficer v-if="desk.id === session.keeps && session.me?.operator" :id="desk.id" />
    </StateBlock>
    <ul v-else class="card list" data-testid="dues-worklist">
      <ConcernRow
        v-for="it in data.requests"
        :key="it.id"
        :what="`${nameOf(it)} · ${t(`dues.requests.${topicOf(it)}`)}`"
        :line="date(it.at)"
      >
        <button type="button" class="button slim" @click="request = it">{{ t('funds.handle') }}</button>
      </ConcernRow>
      <ConcernRow
        v-for="it in data.wrongReceipts"
        :key="receiptNumber(it)"
        :what="t('funds.wrongReceipt', { name: nameOf(it), number: receiptNumber(it) })"
        :line="date(it.since)"
      >
        <button v-if="desk.finance" type="button" class="button slim" @click="wrong = it">
          {{ t('funds.handle') }}
        </button>
      </ConcernRow>
      <ConcernRow
        v-for="it in data.wrongPaidUntil"
        :key="it.id"
        :what="t('funds.wrongPaidUntil', { name: nameOf(it) })"
        :line="it.answer"
        :to="desk.finance ? `/org/dues-sheet?node=${desk.id}` : undefined"
        :act="t('funds.handle')"
      />
      <ConcernRow
        v-if="data.missingBases"
        :what="t('funds.missing', { n: data.missingBases })"
        :to="`/org/dues?node=${desk.id}&tab=payers&only=unpriced`"
        :act="t('dues.view')"
      />
      <ConcernRow
        v-for="it in data.cash"
        :key="it.node"
        :what="t('funds.unbanked', { name: it.name })"
        :line="date(it.since)"
        :to="`/org/funds?node=${desk.id}`"
        :act="t('funds.handle')"
      />
      <ConcernRow
        v-for="it in data.unmatched"
        :key="it.id"
        :what="
          t(it.fen ? 'funds.otherAmount' : 'funds.unknownOrder', {
            paid: amount(it.paid),
            ordered: amount(it.fen),
          })
        "
        :line="paymentLine(it, it.paidAt)"
      >
        <div class="stack acts">
          <button
            v-for="kind in ['refund', 'keep'] as const"
            :key="kind"
            type="button"
            class="button slim"
            @click="draft = { node: it.books, kind, subject: it.id, fen: it.paid }"
          >
            {{ t(`funds.kinds.${kind}`) }}
          </button>
        </div>
      </ConcernRow>
      <ConcernRow
        v-for="it in data.lines"
        :key="it.id"
        :what="t('funds.lineDiffers', { theirs: yuan(it.fen), ours: yuan(it.booked) })"
        :line="paymentLine(it, it.day)"
      >
        <button
          type="button"
          class="button slim"
          @click="draft = { node: it.books, kind: 'adjust', subject: it.id, fen: it.booked - it.fen }"
        >
          {{ t('funds.handle') }}
        </button>
      </ConcernRow>
      <RefundRow
        v-for="it in data.refunds"
        :key="it.id"
        :refund="it"
        :line="paymentLine(it, it.at)"
        @repay="draft = { node: it.books!, kind: 'repay', subject: it.id, fen: it.fen }"
      />
    </ul>
    <div v-if="!isEmpty(data) && desk.id === session.keeps && session.me?.operator" class="row">
      <NoFinanceOfficer :id="desk.id" />
    </div>
    <Grants v-if="granted.length" :grants="granted" @ended="work.load" />
  </Loaded>
  <PayerSheet
    v-if="request?.kind === 'base'"
    :member="request.member"
    :name="nameOf(request)"
    @close="request = undefined"
  />
  <DecideSheet v-else-if="request" :request="request" @close="request = undefined" />
  <PayerSheet v-if="wrong" :member="wrong.member" :name="nameOf(wrong)" @close="wrong = undefined" />
  <EntrySheet v-if="draft" :draft="draft" @close="draft = undefined" />
</template>

<style scoped>
.acts {
  flex: none;
}
</style>
