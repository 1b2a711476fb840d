<script setup lang="ts">
import { ref } from 'vue'
import ResultRow from '@/member/supervision/work/ResultRow.vue'
import ResultSheet from '@/member/supervision/work/ResultSheet.vue'
import { get, post } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { randomId } from '@/shared/live/ids'
import { useNotice } from '@/shared/live/useNotice'
import ListPage from '@/shared/pages/ListPage.vue'
import { pageOf } from '@/shared/pages/offsets'
import { useList } from '@/shared/pages/useList'
import RecordsNode from './RecordsNode.vue'
import { useNode } from './useRecords'

/** An organisation's results; those that wait for the secretary come first. */
const { t } = useFormat()
const node = useNode()
const list = useList(
  async (_, from) =>
    pageOf(await get('/api/nodes/{id}/results', { id: node.value, offset: Number(from ?? 0) }), from),
  [node],
)
useNotice(['desk'], list.load, () => node.value)
const [entering, returning, refusal] = [ref(false), ref(''), ref<Refusal>()]
const decide = (id: string, state: 'confirmed' | 'returned', requestId: string, reason?: string) =>
  post('/api/results/{id}/decide', { requestId, state, reason }, { id }).finally(list.load)
// A result is confirmed once, so its id makes a double tap the same command.
const confirm = (id: string) =>
  decide(id, 'confirmed', id).then(
    () => (refusal.value = undefined),
    (error) => (refusal.value = refusalOf(error)),
  )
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
        :limit="500"
        :confirm="t('records.results.return')"
        :run="(reason) => decide(returning, 'returned', `r-${randomId()}`, reason)"
        @close="returning = ''"
      />
    </template>
  </ListPage>
</template>
