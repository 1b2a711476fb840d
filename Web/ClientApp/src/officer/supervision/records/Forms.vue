<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/shared/api/http'
import type { FormLine } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import ListPage from '@/shared/pages/ListPage.vue'
import { pageOf } from '@/shared/pages/offsets'
import { usePaged } from '@/shared/reading/usePaged'
import IssueSheet from './IssueSheet.vue'
import RecordsNode from './RecordsNode.vue'
import { usePeriodName } from './usePeriodName'
import { useNode } from './useRecords'

/** A branch's reports, and the forms that a higher level has issued. */
const { t, day } = useFormat()
const nameOf = usePeriodName()
const node = useNode()
const issuing = ref(false)
const list = usePaged(
  async (_, from) => {
    const read = await get('/api/nodes/{id}/forms', { id: node.value, offset: Number(from ?? 0) })
    return { ...pageOf(read, from), mayIssue: read.mayIssue }
  },
  { key: () => node.value },
)
const mayIssue = computed(() => list.first.value?.mayIssue)
useNotice(['desk'], list.load)
function stateOf(it: FormLine) {
  if (it.issued) return t('records.forms.sentOf', { sent: it.sent, n: it.branches })
  return t(it.sent ? 'records.forms.sent' : 'records.forms.waits')
}
</script>

<template>
  <ListPage
    :lead="t('records.forms.lead')"
    :list="list"
    :empty="t('records.forms.none')"
    :more="t('act.more')"
  >
    <template #above><RecordsNode /></template>
    <template #filters>
      <button
        v-if="mayIssue"
        type="button"
        class="button primary"
        data-testid="form-new"
        @click="issuing = true"
      >
        {{ t('records.forms.issue') }}
      </button>
    </template>
    <template #default="{ items }">
      <ul class="card list">
        <li v-for="it in items" :key="it.id" data-testid="form-line">
          <RouterLink class="link" :to="it.issued ? `/org/forms/${it.id}` : `/org/forms/${it.id}/${node}`">
            {{ it.title }} · {{ nameOf(it.period) }}
          </RouterLink>
          <p class="small quiet">
            {{ stateOf(it) }} ·
            {{
              it.withdrawnAt
                ? t('records.forms.withdrawn')
                : t('records.forms.by', { day: day(it.dueAt - 1) })
            }}
          </p>
        </li>
      </ul>
    </template>
    <template #below><IssueSheet v-if="issuing" :node="node" @close="issuing = false" /></template>
  </ListPage>
</template>
