<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/shared/api/http'
import AskSheet from './AskSheet.vue'
import BigAmount from './BigAmount.vue'
import FactList from './FactList.vue'
import Loaded from './Loaded.vue'
import { receiptNumber, useMoney } from './money'
import { useDues } from './useDues'
import { useFigures } from './useFigures'

const props = defineProps<{ id: string }>()
const { t, yearMonth, monthsOf, amount, date, clock } = useMoney()
const receipt = useFigures(() => get('/api/me/dues/receipts/{id}', { id: props.id }), [], ['dues'])
const { dues } = useDues()
const objection = computed(() => dues.data?.requests.find((it) => it.receipt === props.id))
const objecting = ref(false)
const print = () => window.print()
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
            {{ data.voidedAt ? t('dues.void') : t('dues.states.paid') }}
          </p>
        </header>
        <FactList
          :rows="[
            [t('dues.name'), data.name],
            [t('dues.capitals'), data.capitals],
            ...data.covers.lines.map((it) => [
              it.paidBefore === undefined
                ? yearMonth(it.month.slice(0, 7))
                : t('dues.difference', { month: yearMonth(it.month.slice(0, 7)) }),
              amount(it.fen),
            ]),
            [t('dues.extra'), !!data.covers.extra && amount(data.covers.extra)],
            [t('dues.payee'), data.branch],
            [t('dues.channel'), t(`dues.channels.${data.channel}`)],
            [t('dues.time'), `${date(data.at)} ${clock(data.at)}`],
            [t('dues.number'), receiptNumber(data)],
          ]"
        />
      </section>
      <p v-if="objection" role="status">
        {{ t('dues.requests.dispute') }} · {{ t(`dues.decisions.${objection.state}`) }} {{ objection.answer }}
      </p>
      <div class="row screen">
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
