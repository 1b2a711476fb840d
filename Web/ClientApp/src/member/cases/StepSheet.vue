<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import type { CaseStep, CaseView, TakeCaseStep } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'
import { ALL } from './api'
import { useCaseWords } from './useCaseWords'

/** A step that needs something written. A new version of an answer begins as the last one. */
const props = defineProps<{ view: CaseView; step: CaseStep; take: (step: TakeCaseStep) => Promise<void> }>()
const emit = defineEmits<{ close: [] }>()
const { kindWord, readers } = useCaseWords()
const last = props.view.answers.at(-1)
const answer = reactive({
  outcome: last?.outcome,
  findings: last?.findings ?? '',
  decision: last?.decision ?? '',
  rule: last?.rule ?? '',
  remedy: last?.remedy ?? '',
})
const day = ref('')
const text = ref('')
const responsible = ref('')
const audiences = computed(() =>
  props.step === 'write'
    ? props.view.audiences
    : props.step === 'ask' && props.view.parties.length > 1
      ? [ALL, ...props.view.parties.filter((it) => it.role === 'owner').map((it) => it.side)]
      : [ALL],
)
const audience = ref(audiences.value[0]!)

async function send() {
  await props.take({
    step: props.step,
    text: text.value,
    readers: audience.value,
    responsible: responsible.value,
    answer: props.step === 'answer' ? { ...answer, day: day.value || undefined } : undefined,
  })
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="$t(`cases.do.${step}`)"
    :confirm="$t(step === 'write' || step === 'ask' ? 'cases.send' : `cases.do.${step}`)"
    testid="step-send"
    :run="send"
    @close="emit('close')"
  >
    <p v-if="step === 'unsolved'" class="quiet">
      {{ $t(`cases.unsolved.${!view.reopened ? 'reopens' : view.raised ? 'closes' : 'raises'}`) }}
    </p>
    <p v-else-if="step !== 'write'" class="quiet">{{ $t(`cases.hints.${step}`) }}</p>
    <template v-if="step === 'answer'">
      <div
        v-if="view.outcomes.length"
        class="choices"
        role="radiogroup"
        :aria-label="$t('cases.answer.outcome')"
      >
        <label v-for="it in view.outcomes" :key="it" class="choice">
          <input
            v-model="answer.outcome"
            type="radio"
            name="outcome"
            :value="it"
            required
            :data-testid="`outcome-${it}`"
          />
          <span>{{ kindWord(view.summary.kind, 'outcomes', it) }}</span>
        </label>
      </div>
      <Field
        v-if="answer.outcome === 'planned'"
        v-model="day"
        :label="$t('cases.answer.day')"
        type="date"
        testid="answer-day"
      />
      <Field
        v-for="it in ['findings', 'decision', 'rule', 'remedy'] as const"
        :key="it"
        v-model="answer[it]"
        :label="$t(`cases.answer.${it}`)"
        :limit="`WrittenAnswer.${it}`"
        :rows="2"
        :testid="`answer-${it}`"
      />
      <p class="small quiet">{{ readers(view, ALL) }}</p>
    </template>
    <template v-else>
      <Field
        v-model="text"
        :label="$t(`cases.texts.${step}`)"
        limit="TakeCaseStep.text"
        :hint="audiences.length > 1 ? undefined : readers(view, audience)"
        testid="step-text"
        :optional="step === 'withdraw' || step === 'unsolved'"
      />
      <Field
        v-if="step === 'decline'"
        v-model="responsible"
        :label="$t('cases.responsible')"
        limit="TakeCaseStep.responsible"
        testid="step-responsible"
      />
      <Field
        v-if="audiences.length > 1"
        v-model="audience"
        :label="$t('cases.whoReads')"
        optional
        testid="step-readers"
      >
        <option v-for="it in audiences" :key="it" :value="it">{{ readers(view, it) }}</option>
      </Field>
    </template>
  </FormSheet>
</template>
