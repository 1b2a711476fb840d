<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { post } from '@/shared/api/http'
import type { DuesPaymentMethod, SheetPerson } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import BigAmount from '@/member/dues/BigAmount.vue'
import { today, useMoney } from '@/member/dues/money'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import { nameOf } from '@/shared/pages/people'
import { totalOf } from './sheet'

const props = defineProps<{ id: string; people: SheetPerson[] }>()
const emit = defineEmits<{ done: [sentence: string]; stale: [] }>()
const { t, amount } = useMoney()
const way = ref<NonNullable<DuesPaymentMethod>>('transfer')
const day = ref(today())
// Undefined until the hub has asked.
const isAnother = ref<boolean>()
const others = computed(() => props.people.filter((it) => !it.own))
const own = computed(() => props.people.find((it) => it.own))
const several = computed(() => others.value.filter((it) => it.bill!.lines.length > 1).length)
const { busy, refusal, submit, attach } = useForm(
  async () => {
    const lines = props.people.map(({ member, bill }) => ({ member, upTo: bill!.upTo, fen: bill!.fen }))
    const sentences = [
      others.value.length &&
        t('collection.taken', { n: others.value.length, amount: amount(totalOf(others.value)) }),
      own.value && t('collection.ownAsked'),
    ]
    await post(
      '/api/nodes/{id}/dues/collections',
      { way: way.value, day: day.value, lines, isAnother: !!isAnother.value },
      { id: props.id },
    )
    emit('done', sentences.filter(Boolean).join(' '))
  },
  {
    about: () => [
      ...props.people.map((it) => `${nameOf(it)} ${amount(it.bill!.fen)}`),
      amount(totalOf(props.people)),
    ],
  },
)
watch(refusal, (it) => ['dues.line-changed', 'request.changed'].includes(it?.rule ?? '') && emit('stale'))
watch(refusal, (it) => it?.rule === 'dues.maybe-booked' && (isAnother.value = false))
watch([day, () => props.people.map((it) => it.member).join()], () => (isAnother.value = undefined))
</script>

<template>
  <form :ref="attach" class="stack" @submit.prevent="submit">
    <h2>{{ people.length ? t('collection.take', { n: others.length }) : t('collection.tick') }}</h2>
    <BigAmount :fen="totalOf(people)" data-testid="sheet-total" />
    <p v-if="several" class="small quiet">{{ t('collection.several', { n: several }) }}</p>
    <p v-if="own" class="small quiet">{{ t('collection.ownLine', { amount: amount(own.bill!.fen) }) }}</p>
    <div class="choices" role="radiogroup" :aria-label="t('collection.way')">
      <label v-for="it in ['transfer', 'cash'] as const" :key="it" class="choice">
        <input v-model="way" type="radio" name="way" :value="it" :data-testid="`sheet-way-${it}`" /><span>{{
          t(`dues.channels.${it}`)
        }}</span>
      </label>
    </div>
    <Field v-model="day" :label="t('dues.receivedOn')" type="date" :max="today()" testid="sheet-day" />
    <RefusalNote :refusal="refusal" />
    <label v-if="isAnother !== undefined" class="choice"
      ><input v-model="isAnother" type="checkbox" data-testid="sheet-another" /><span>{{
        t('collection.another')
      }}</span></label
    >
    <button class="button primary" :aria-busy="busy" :disabled="!people.length" data-testid="sheet-confirm">
      {{ t('collection.confirm') }}
    </button>
    <p class="small quiet">{{ t('collection.takeLine') }}</p>
  </form>
</template>
