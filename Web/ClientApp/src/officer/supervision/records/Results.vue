<script setup lang="ts">
import { ref } from 'vue'
import ResultRow from '@/member/supervision/work/ResultRow.vue'
import ResultSheet from '@/member/supervision/work/ResultSheet.vue'
import { get, post } from '@/shared/api/http'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import { useNotice } from '@/shared/live/useNotice'
import ListPage from '@/shared/pages/ListPage.vue'
import { pageOf } from '@/shared/pages/offsets'
import { usePaged } from '@/shared/reading/usePaged'
import RecordsNode from './RecordsNode.vue'
import { useNode } from './useRecords'

/** An organisation's results; those that wait for the secretary come first. */
const { t } = useFormat()
const node = useNode()
const list = usePaged(
  async (_, from) =>
    pageOf(await get('/api/nodes/{id}/results', { id: node.value, offset: Number(from ?? 0) }), from),
  { key: () => node.value },
)
useNotice(['desk'], list.load, () => node.value)
const [entering, returning] = [ref(false), ref('')]
const decide = (id: string, state: 'confirmed' | 'returned', reason?: string) =>
  post('/api/results/{id}/decide', { state, reason }, { id }).finally(list.load)

const { refusal, submit: confirm } = useCommand((id: string) => decide(id, 'confirmed'))
</script>

<template>
  <ListPage
    :lead="t('records.results.lead')"
    :list="list"
    :empty="t('records.results.none')"
    :more="t('act.more')"
  >
    <template #above><RecordsNode /></template>
    <template #filters>
      <button type="button" class="button" @click="entering = true">{{ t('records.results.enter') }}</button>
      <RefusalNote :refusal="refusal" />
    </template>
    <template #default="{ items }">
      <ul class="card list">
        <ResultRow v-for="it in items" :key="it.id" :result="it">
          <button
            v-if="it.state === 'waiting'"
            type="button"
            class="button slim"
            data-testid="result-confirm"
            @click="confirm(it.id)"
          >
            {{ t('records.results.confirm') }}
          </button>
          <button
            v-if="it.state !== 'returned'"
            type="button"
            class="button slim bare"
            @click="returning = it.id"
          >
            {{ t('records.results.return') }}
          </button>
        </ResultRow>
      </ul>
    </template>
    <template #below>
      <ResultSheet v-if="entering" :node="node" @close="entering = false" @entered="list.load" />
      <ConfirmSheet
        v-if="returning"
        :title="t('records.results.return')"
        :ask="t('records.results.why')"
        limit="DecideResult.reason"
        :confirm="t('records.results.return')"
        :run="(reason) => decide(returning, 'returned', reason)"
        @close="returning = ''"
      />
    </template>
  </ListPage>
</template>
