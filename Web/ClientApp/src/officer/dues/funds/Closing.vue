<script setup lang="ts">
import { ref } from 'vue'
import { get, link, post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import FactList from '@/member/dues/FactList.vue'
import Loaded from '@/member/dues/Loaded.vue'
import { useMoney, yuan } from '@/member/dues/money'
import MoneyField from '@/member/dues/MoneyField.vue'
import { useFigures } from '@/member/dues/useFigures'
import ConcernRow from '@/member/now/ConcernRow.vue'
import { useAccounts } from './useAccounts'

const props = defineProps<{ id: string }>()
const { t, say, month, date } = useMoney()
const { nameOf } = useAccounts()
const books = useFigures(async () => (await get('/api/nodes/{id}/funds', { id: props.id })).books!, {
  key: () => props.id,
})
const closing = ref<{ month: string; cash?: number }>()

async function close() {
  await post(
    '/api/books/{id}/close',
    { month: closing.value!.month, cash: closing.value!.cash! },
    { id: props.id },
  )
  closing.value = undefined
  await books.load()
}
</script>

<template>
  <Loaded v-slot="{ data }" :figures="books" timed>
    <section class="card stack">
      <h2>{{ t('funds.openMonth', { month: month(data.openMonth) }) }}</h2>
      <p v-if="data.obstacle" class="quiet">{{ say(data.obstacle) }}</p>
      <button
        v-else
        type="button"
        class="button primary"
        data-testid="books-close"
        @click="closing = { month: data.openMonth }"
      >
        {{ t('funds.close') }}
      </button>
      <FactList :rows="data.accounts.map((it) => [nameOf(it.account), yuan(it.fen)])" />
    </section>
    <section v-if="data.closed.length" class="card stack">
      <h2>{{ t('funds.closed') }}</h2>
      <ul class="list">
        <ConcernRow
          v-for="it in data.closed"
          :key="it.month"
          :what="month(it.month)"
          :line="`${it.closedBy} · ${date(it.at)} · SHA-256 ${it.sha256.slice(0, 16)}…`"
        >
          <div class="stack files">
            <a
              class="button soft slim"
              :href="link('/api/books/{id}/closed.xlsx', { id, month: it.month })"
              download
              data-testid="closed-workbook"
              >{{ t('funds.workbook') }}</a
            >
            <a class="button slim" :href="link('/api/books/{id}/closed', { id, month: it.month })" download>{{
              t('funds.hashedFile')
            }}</a>
          </div>
        </ConcernRow>
      </ul>
    </section>
  </Loaded>
  <FormSheet
    v-if="closing"
    :title="month(closing.month)"
    :confirm="t('funds.close')"
    testid="close-confirm"
    :run="close"
    @close="closing = undefined"
  >
    <p class="quiet">{{ t('funds.closeLine') }}</p>
    <MoneyField v-model="closing.cash" :label="t('funds.counted')" />
  </FormSheet>
</template>

<style scoped>
.files {
  flex: none;
}
</style>
