<script setup lang="ts">
import { computed, ref } from 'vue'
import type { MessagesPolicyView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'
import { readMessagePolicy, setMessagePolicy } from './api'

/** What messages to phones may do: the secretary of the topmost organisation decides, the others see it. */
const props = defineProps<{ outside: MessagesPolicyView }>()
const emit = defineEmits<{ change: [] }>()
const { t, date } = useFormat()
const linesOf = ({
  topic,
  founded,
  sms,
  proofMonths,
  outsideDays,
  factorOver,
}: MessagesPolicyView['policy']) => [
  t(topic ? 'operate.policy.named' : 'operate.policy.bare'),
  t('operate.policy.founded', { n: founded }),
  ...(sms == null ? [] : [t('operate.policy.sms', { n: sms })]),
  t('operate.policy.proof', { n: proofMonths }),
  t('operate.policy.outside', { n: outsideDays }),
  t('operate.policy.factor', { n: factorOver }),
]
/** Decided, and still to come. */
const next = computed(() => props.outside.next.version !== props.outside.policy.version && props.outside.next)

const edit = useEdit(
  {
    topic: 'operate.policy.topic',
    founded: 'operate.policy.foundedField',
    sms: 'operate.policy.smsField',
    proofMonths: 'operate.policy.proofField',
    outsideDays: 'operate.policy.outsideField',
    factorOver: 'operate.policy.factorField',
  },
  async () => (await readMessagePolicy()).next,
)
const form = ref<{
  version: number
  topic: boolean
  founded: number
  sms: number | ''
  proofMonths: number
  outsideDays: number
  factorOver: number
  reason: string
  source: string
  day: string
}>()
function open() {
  const { version, topic, founded, sms, proofMonths, outsideDays, factorOver } = edit.begin(
    props.outside.next,
  )
  form.value = {
    version,
    topic,
    founded,
    sms: sms ?? '',
    proofMonths,
    outsideDays,
    factorOver,
    reason: '',
    source: '',
    day: toField(Date.now()).slice(0, 10),
  }
}
async function decide() {
  const { sms, day, ...typed } = form.value!
  const since = new Date(`${day}T00:00`).getTime()
  await edit.save({ ...typed, sms: sms === '' ? undefined : sms, since }, setMessagePolicy)
  form.value = undefined
  emit('change')
}
</script>

<template>
  <section class="card stack" data-testid="message-policy">
    <h2>{{ t('operate.policy.title') }}</h2>
    <ul class="list">
      <li v-for="line in linesOf(outside.policy)" :key="line">{{ line }}</li>
    </ul>
    <p v-if="outside.policy.version" class="small quiet">
      {{ t('operate.policy.why', { ...outside.policy, day: date(outside.policy.since) }) }}
    </p>
    <p v-if="next" class="small">
      {{
        t('operate.policy.next', {
          day: date(next.since),
          what: linesOf(next).join(t('operate.policy.comma')),
        })
      }}
    </p>
    <button v-if="outside.maySet" type="button" class="button" data-testid="policy-change" @click="open">
      {{ t('operate.policy.change') }}
    </button>
    <FormSheet
      v-if="form"
      :title="t('operate.policy.title')"
      :confirm="t('operate.policy.decide')"
      testid="policy-decide"
      :run="decide"
      @close="form = undefined"
    >
      <label class="row">
        <input v-model="form.topic" type="checkbox" data-testid="policy-topic" />
        {{ t('operate.policy.topic') }}
      </label>
      <Field
        v-model="form.founded"
        :label="t('operate.policy.foundedField')"
        type="number"
        min="0"
        max="10"
      />
      <Field v-model="form.sms" :label="t('operate.policy.smsField')" optional type="number" min="0" />
      <Field
        v-model="form.proofMonths"
        :label="t('operate.policy.proofField')"
        type="number"
        min="1"
        max="36"
      />
      <Field
        v-model="form.outsideDays"
        :label="t('operate.policy.outsideField')"
        type="number"
        min="1"
        max="30"
      />
      <Field v-model="form.factorOver" :label="t('operate.policy.factorField')" type="number" min="0" />
      <Field
        v-for="it in ['reason', 'source'] as const"
        :key="it"
        v-model="form[it]"
        :label="t(`operate.policy.${it}`)"
        :limit="`SetMessagePolicy.${it}`"
        :testid="`policy-${it}`"
      />
      <Field v-model="form.day" :label="t('operate.policy.since')" type="date" />
    </FormSheet>
  </section>
</template>
