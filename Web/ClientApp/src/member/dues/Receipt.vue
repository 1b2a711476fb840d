<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/shared/api/http'
import type { DuesReceipt } from '@/shared/api/schema'
import Sheet from '@/shared/components/Sheet.vue'
import AskSheet from './AskSheet.vue'
import BigAmount from './BigAmount.vue'
import FactList from './FactList.vue'
import Loaded from './Loaded.vue'
import { receiptNumber, useMoney } from './money'
import { receiptPicture } from './receiptPicture'
import { useDues } from './useDues'
import { useFigures } from './useFigures'

const props = defineProps<{ id: string }>()
const { t, yearMonth, monthsOf, amount, date, clock } = useMoney()
const receipt = useFigures(() => get('/api/me/dues/receipts/{id}', { id: props.id }), {
  key: () => props.id,
  kinds: ['dues'],
})
const { dues } = useDues()
const objection = computed(() => dues.data?.requests.find((it) => it.receipt === props.id))
const objecting = ref(false)
const print = () => window.print()

type Row = [label: string, value: string]
const stateOf = (it: DuesReceipt) => (it.voidedAt ? t('dues.void') : t('dues.states.paid'))
const rowsOf = (it: DuesReceipt): Row[] => [
  [t('dues.name'), it.name],
  [t('dues.capitals'), it.capitals],
  ...it.covers.lines.map((line): Row => {
    const month = yearMonth(line.month.slice(0, 7))
    return [line.paidBefore === undefined ? month : t('dues.difference', { month }), amount(line.fen)]
  }),
  ...(it.covers.extra ? [[t('dues.extra'), amount(it.covers.extra)] as Row] : []),
  [t('dues.payee'), it.branch],
  [t('dues.channel'), t(`dues.channels.${it.way ?? it.channel}`)],
  ...(it.receivedOn ? [[t('dues.receivedOn'), date(it.receivedOn)] as Row] : []),
  [t('dues.time'), `${date(it.at)} ${clock(it.at)}`],
  [t('dues.number'), receiptNumber(it)],
]

// Shown as well as offered for download, because the browsers inside messengers save a picture only by a long press.
const picture = ref<string>()
function draw(it: DuesReceipt) {
  picture.value = receiptPicture(`${t('dues.receiptTitle')} · ${stateOf(it)}`, amount(it.fen), rowsOf(it))
}
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ t('dues.receipt') }}</h1>
    <Loaded v-slot="{ data }" :figures="receipt">
      <section class="card main stack" data-testid="dues-receipt">
        <header class="row">
          <div>
            <p class="quiet">{{ t('dues.title') }} · {{ monthsOf(data.covers.lines) }}</p>
            <BigAmount :fen="data.fen" />
          </div>
          <p class="seal" :class="{ void: data.voidedAt }">
            {{ stateOf(data) }}
          </p>
        </header>
        <FactList :rows="rowsOf(data)" />
      </section>
      <p v-if="objection" role="status">
        {{ t('dues.requests.dispute') }} · {{ t(`dues.decisions.${objection.state}`) }} {{ objection.answer }}
      </p>
      <div class="row screen">
        <button type="button" class="button" data-testid="receipt-picture" @click="draw(data)">
          {{ t('dues.savePicture') }}
        </button>
        <button type="button" class="button" @click="print">{{ t('dues.print') }}</button>
        <button
          v-if="!objection && (data.disputeUntil ?? 0) > receipt.at"
          type="button"
          class="button"
          @click="objecting = true"
        >
          {{ t('dues.object') }}
        </button>
        <RouterLink class="button" to="/me/dues">{{ t('dues.done') }}</RouterLink>
      </div>
      <Sheet v-if="picture" :title="t('dues.savePicture')" @close="picture = undefined">
        <img :src="picture" :alt="t('dues.receiptTitle')" />
        <p class="small quiet">{{ t('dues.pictureLine') }}</p>
        <div class="row">
          <button type="button" class="button" @click="picture = undefined">{{ t('act.close') }}</button>
          <a
            class="button primary"
            :href="picture"
            :download="`${receiptNumber(data)}.png`"
            data-testid="receipt-save"
            >{{ t('act.save') }}</a
          >
        </div>
      </Sheet>
    </Loaded>
    <AskSheet v-if="objecting" kind="dispute" :receipt="id" @close="objecting = false" />
  </div>
</template>

<style scoped src="./print.css"></style>

<style scoped>
header {
  justify-content: space-between;
  margin-bottom: 12px;
}
.button {
  flex: 1;
  white-space: nowrap;
}
img {
  width: 100%;
  border: 1px solid var(--line);
}
.seal {
  display: grid;
  place-items: center;
  width: 5.5rem;
  height: 5.5rem;
  border: 6px double;
  border-radius: 50%;
  color: var(--seal-deep);
  font-weight: 600;
  transform: rotate(-12deg);
}
.void {
  color: var(--ink-2);
}
</style>
