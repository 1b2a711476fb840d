<script setup lang="ts">
import { ref } from 'vue'
import { decideCorrection, readCorrectionDesk, type Correction } from '@/member/registry/data/api'
import CorrectionCard from '@/member/registry/data/CorrectionCard.vue'
import { usePaged } from '@/shared/reading/usePaged'
import FigureForm from './FigureForm.vue'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import FormSheet from '@/shared/components/FormSheet.vue'
import Either from '@/shared/pages/Either.vue'
import ListPage from '@/shared/pages/ListPage.vue'
import WaitingRow from '@/shared/pages/WaitingRow.vue'
import { useDataWords } from '@/member/registry/data/dataWords'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'

/** The desk that decides corrections: the one that is due first stands first. */
const { t } = useFormat()
const { value, field, was } = useDataWords()
const closed = ref(false)
const deciding = ref<{ item: Correction; apply: boolean }>()
const list = usePaged(async () => ({ items: (await readCorrectionDesk(closed.value)).corrections }), {
  key: () => closed.value,
})

const decide = (answer: string) => {
  const { item, apply } = deciding.value!
  return decideCorrection(item.id, apply, answer).then(list.load)
}
const begin = (item: Correction, apply: boolean) => (deciding.value = { item, apply })
const done = () => (deciding.value = undefined)
useNotice(['correction'], list.load)
const change = (it: Correction) =>
  t(it.about && !it.meeting ? 'data.desk.dispute' : 'data.desk.change', {
    name: it.member,
    field: field(it),
    was: was(it),
    wanted: value(it.field, it.wanted),
  })
</script>

<template>
  <ListPage
    :list="list"
    :how="t('data.desk.how')"
    :empty="t(closed ? 'data.desk.closedEmpty' : 'data.desk.empty')"
  >
    <template #filters>
      <Either
        v-model="closed"
        :label="t('data.desk.title')"
        :off="[t('data.desk.open'), 'corrections-open']"
        :on="[t('data.desk.closed'), 'corrections-closed']"
      />
    </template>
    <template #default="{ items }">
      <ul v-if="closed" class="list card" data-testid="corrections-list">
        <li v-for="it in items" :key="it.id"><CorrectionCard :item="it" /></li>
      </ul>
      <ol v-else class="card" data-testid="corrections-list" aria-live="polite">
        <WaitingRow
          v-for="(it, at) in items"
          :key="it.id"
          :since="it.filedAt"
          :due="it.dueAt"
          :what="change(it)"
          :limit="[it.organisation, it.reason].filter(Boolean).join(t('waiting.comma'))"
        >
          <button
            v-if="it.may"
            type="button"
            class="button slim"
            :class="{ primary: !at }"
            data-testid="correction-apply"
            @click="begin(it, true)"
          >
            {{ t('data.desk.handle') }}
          </button>
          <p v-else class="small quiet">{{ t('data.desk.above') }}</p>
        </WaitingRow>
      </ol>
    </template>
    <template #below>
      <FigureForm
        v-if="deciding?.item.about && !deciding.item.meeting"
        :item="deciding.item"
        :title="change(deciding.item)"
        @decided="list.load().then(done)"
        @close="done"
      />
      <FormSheet
        v-else-if="deciding?.apply"
        :title="change(deciding.item)"
        :confirm="t('data.desk.apply')"
        testid="ask-confirm"
        foot="wide"
        :run="() => decide('').then(done)"
        @close="done"
      >
        <p>{{ deciding.item.reason }}</p>
        <p class="quiet">{{ t('data.desk.applyAsk') }}</p>
        <template #also>
          <button
            type="button"
            class="button wide"
            data-testid="correction-refuse"
            @click="begin(deciding.item, false)"
          >
            {{ t('data.desk.refuse') }}
          </button>
        </template>
      </FormSheet>
      <ConfirmSheet
        v-else-if="deciding"
        :title="t('data.desk.refuse')"
        :ask="t('data.desk.refuseWhy')"
        :confirm="t('data.desk.refuse')"
        limit="DecideCorrection.answer"
        :run="decide"
        @close="done"
      />
    </template>
  </ListPage>
</template>
