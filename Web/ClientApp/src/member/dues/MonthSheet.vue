<script setup lang="ts">
import { get } from '@/shared/api/http'
import type { DuesMonthView } from '@/shared/api/schema'
import Sheet from '@/shared/components/Sheet.vue'
import FactList from './FactList.vue'
import Loaded from './Loaded.vue'
import { rateText, useMoney } from './money'
import { useFigures } from './useFigures'

/** Why a month costs what it does. The base reaches the device only when this opens. */
const props = defineProps<{ it: DuesMonthView }>()
const emit = defineEmits<{ close: []; wrong: [] }>()
const { t, month, amount, baseText, date } = useMoney()
const why = useFigures(() => get('/api/me/dues/price', { month: props.it.month }), {
  key: () => props.it.month,
  kinds: ['dues'],
})
</script>

<template>
  <Sheet :title="`${month(it.month)} · ${t(`dues.states.${it.state}`)}`" @close="emit('close')">
    <Loaded v-slot="{ data: { price, policy } }" :figures="why">
      <FactList
        :rows="[
          [t('dues.base'), price && baseText(price.base)],
          [t('dues.rate'), price?.rate && rateText(price.rate.millionths)],
          [
            t('dues.bracket'),
            !!price?.permille &&
              t(`dues.${price.base.kind === 'retired' ? 'pensionBrackets' : 'brackets'}.${price.permille}`),
          ],
          [t('dues.relief'), it.quarters !== undefined && t(`dues.quarters.${it.quarters}`)],
          [t('dues.title'), it.fen !== undefined && amount(it.fen)],
          [t('dues.dueBy'), it.state !== 'paid' && it.due && date(it.due)],
          [t('dues.branch'), it.branch],
          [t('dues.enteredBy'), price?.base.enteredBy],
        ]"
      />
      <p v-if="price" class="tiny quiet">
        {{ t('dues.article', { n: price.article }) }}
        {{ t('dues.version', { n: policy.version + 1, source: policy.source }) }}
      </p>
    </Loaded>
    <p class="tiny quiet">{{ t('dues.private') }}</p>
    <div class="row">
      <button type="button" class="button" @click="emit('close')">{{ t('act.close') }}</button>
      <button type="button" class="button" @click="emit('wrong')">
        {{ it.fen === undefined ? t('dues.requests.base') : t('dues.wrong') }}
      </button>
      <RouterLink v-if="it.receipt" class="button" :to="`/me/dues/${it.receipt}`">{{
        t('dues.receipt')
      }}</RouterLink>
    </div>
  </Sheet>
</template>
