<script setup lang="ts">
import { reactive } from 'vue'
import { ALL } from '@/member/cases/api'
import { useCaseWords } from '@/member/cases/useCaseWords'
import type { CaseView, MediationStep, MediationView, TakeMediationStep } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'

/** A step that needs something written, or cannot be taken back. A new version of the agreement begins as the last one. */
const props = defineProps<{
  view: CaseView
  mediation: MediationView
  step: MediationStep
  take: (step: TakeMediationStep) => Promise<void>
}>()
const emit = defineEmits<{ close: [] }>()
const { partyName, readers } = useCaseWords()
const MAX_DATES = 12
// What is accepted is what was shown when the sheet opened, whatever comes meanwhile.
const { agreement, dates } = props.mediation
const form = reactive({
  text: props.step === 'propose' ? (agreement?.text ?? '') : '',
  side: props.step === 'visit' ? 'first' : ALL,
  day: '',
  dates: props.step === 'propose' ? dates.map((it) => ({ ...it })) : [],
})

async function send() {
  await props.take({
    ...form,
    step: props.step,
    day: form.day || undefined,
    version: agreement?.version,
  })
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="$t(`mediations.do.${step}`)"
    :confirm="$t(`mediations.do.${step}`)"
    testid="mediation-step"
    :run="send"
    @close="emit('close')"
  >
    <p class="quiet">{{ $t(`mediations.hints.${step}`, { n: agreement?.version }) }}</p>
    <template v-if="step === 'visit'">
      <Field v-model="form.side" :label="$t('mediations.visited')" optional>
        <option v-for="it in mediation.sides" :key="it.side" :value="it.side">
          {{ partyName(view, it.side) }}
        </option>
        <option :value="ALL">{{ $t('mediations.both') }}</option>
      </Field>
      <Field v-model="form.day" :label="$t('mediations.day')" type="date" />
    </template>
    <Field
      v-if="step === 'visit' || step === 'propose' || step === 'end'"
      v-model="form.text"
      :label="$t(`mediations.texts.${step === 'end' && !view.side ? 'reason' : step}`)"
      limit="TakeMediationStep.text"
      :hint="readers(view, form.side)"
      testid="mediation-step-text"
      :optional="step === 'end' && !!view.side"
    />
    <fieldset v-for="(it, at) in form.dates" :key="at" class="stack">
      <Field v-model="it.day" :label="$t('mediations.by')" type="date" testid="agreed-day" />
      <Field v-model="it.what" :label="$t('mediations.what')" limit="AgreedDate.what" testid="agreed-what" />
      <button type="button" class="button slim bare" @click="form.dates.splice(at, 1)">
        {{ $t('mediations.dropDate') }}
      </button>
    </fieldset>
    <button
      v-if="step === 'propose' && form.dates.length < MAX_DATES"
      type="button"
      class="button slim"
      data-testid="agreed-add"
      @click="form.dates.push({ day: '', what: '' })"
    >
      {{ $t('mediations.addDate') }}
    </button>
  </FormSheet>
</template>

<style scoped>
fieldset {
  min-width: 0;
  margin: 0;
  padding: 12px;
  border: 1px solid var(--line);
  border-radius: var(--r-s);
}
</style>
