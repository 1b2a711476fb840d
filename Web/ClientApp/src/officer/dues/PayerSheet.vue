<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import Sheet from '@/shared/components/Sheet.vue'
import { useSession } from '@/shared/stores/session'
import BaseSheet from '@/member/dues/BaseSheet.vue'
import FactList from '@/member/dues/FactList.vue'
import Loaded from '@/member/dues/Loaded.vue'
import { receiptNumber, useMoney } from '@/member/dues/money'
import { figuresOf } from '@/member/dues/useFigures'
import ConcernRow from '@/member/now/ConcernRow.vue'
import type { Draft } from '@/officer/dues/funds/entries'
import EntrySheet from '@/officer/dues/funds/EntrySheet.vue'
import CashForm from './CashForm.vue'
import DecideSheet from './DecideSheet.vue'

/** One member for the finance officer. It follows no notices, because each reading is a recorded look. */
const props = defineProps<{ member: string; name: string }>()
const emit = defineEmits<{ close: [] }>()
const { t, month, monthsOf, amount, baseText } = useMoney()
const payer = figuresOf(() => post('/api/members/{id}/dues/look', {}, { id: props.member }), {
  key: () => props.member,
})
const next = ref<'base' | 'proposal'>()
const voiding = ref<Draft>()
/** One's own base is only proposed. */
const isOwn = useSession().me?.member === props.member
</script>

<template>
  <BaseSheet
    v-if="next === 'base'"
    :member="isOwn ? undefined : member"
    :from="payer.data?.dues.months.find((it) => it.state === 'unpriced')?.month"
    @close="emit('close')"
  />
  <DecideSheet
    v-else-if="next && payer.data?.proposed"
    :request="{ ...payer.data.dues.requests[0]!, name }"
    :base="baseText(payer.data.proposed)"
    @close="emit('close')"
  />
  <EntrySheet v-else-if="voiding" :draft="voiding" @close="emit('close')" />
  <Sheet v-else v-slot="{ close }" :title="name" @close="emit('close')">
    <Loaded v-slot="{ data }" :figures="payer">
      <button v-if="data.proposed && !isOwn" type="button" class="button" @click="next = 'proposal'">
        {{ t('funds.checkProposal') }}
      </button>
      <CashForm
        v-if="data.dues.bills.length || data.dues.receipts.length"
        :member="member"
        :view="data.dues"
        @stale="payer.load"
      />
      <details v-if="data.own" class="fold" :open="!data.bases.length">
        <summary>{{ t('dues.base') }}</summary>
        <div class="stack">
          <FactList :rows="data.bases.map((it) => [month(it.since), baseText(it)])" />
          <button type="button" class="button" @click="next = 'base'">{{ t('funds.enterBase') }}</button>
        </div>
      </details>
      <details v-if="data.dues.receipts.length" class="fold">
        <summary>{{ t('dues.receipts', { n: data.dues.receipts.length }) }}</summary>
        <ul class="list">
          <ConcernRow
            v-for="it in data.dues.receipts"
            :key="it.id"
            :what="`${monthsOf(it.covers.lines)} · ${amount(it.fen)}`"
            :line="`${receiptNumber(it)} ${t(`dues.channels.${it.way ?? it.channel}`)} ${it.covers.note}`"
          >
            <span v-if="it.voidedAt" class="tag">{{ t('dues.void') }}</span>
            <button
              v-else
              type="button"
              class="button slim"
              @click="voiding = { node: it.node, kind: 'void', subject: it.id, fen: it.fen }"
            >
              {{ t('funds.kinds.void') }}
            </button>
          </ConcernRow>
        </ul>
      </details>
    </Loaded>
    <button type="button" class="button" @click="close">{{ t('act.close') }}</button>
  </Sheet>
</template>
