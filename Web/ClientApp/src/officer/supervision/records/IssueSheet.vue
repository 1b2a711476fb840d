<script setup lang="ts">
import { reactive } from 'vue'
import { useRouter } from 'vue-router'
import { post } from '@/shared/api/http'
import type { QuestionKind } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useDefinitions } from '@/shared/pages/useDefinitions'
import PeriodField from './PeriodField.vue'
import { firstDay, periodOf, today } from './periods'

/** A new form. It begins as the month's report, which needs no question. */
const props = defineProps<{ node: string }>()
const emit = defineEmits<{ close: [] }>()
const MAX_QUESTIONS = 5
const { t, say } = useFormat()
const router = useRouter()
const { definitions } = useDefinitions()
const form = reactive({
  title: t('records.forms.monthly'),
  basis: '',
  purpose: '',
  period: periodOf('month'),
  deadline: firstDay('month', 1).replace(/01$/, '05'),
  figures: ['duties', 'participation', 'duesSettled'],
  questions: [] as { text: string; kind: QuestionKind }[],
  repeats: true,
})
async function issue() {
  const questions = form.questions.filter((it) => it.text.trim())
  const { id } = await post('/api/nodes/{id}/forms', { ...form, questions }, { id: props.node })
  await router.push(`/org/forms/${id}`)
}
</script>

<template>
  <FormSheet
    :title="t('records.forms.issue')"
    :confirm="t('records.forms.issueNow')"
    testid="form-issue"
    :draft="node"
    :run="issue"
    @close="emit('close')"
  >
    <Field
      v-for="it in ['title', 'basis', 'purpose'] as const"
      :key="it"
      v-model="form[it]"
      :label="t(`records.forms.${it}`)"
      :limit="`IssueForm.${it}`"
      :testid="`form-${it}`"
    />
    <PeriodField v-model="form.period" />
    <Field
      v-model="form.deadline"
      :label="t('records.forms.deadline')"
      type="date"
      :min="today()"
      name="deadline"
    />
    <div class="choices">
      <label class="choice"
        ><input v-model="form.repeats" type="checkbox" /><span>{{ t('records.forms.repeats') }}</span></label
      >
    </div>
    <h3>{{ t('records.forms.figures') }}</h3>
    <div class="choices" role="group" :aria-label="t('records.forms.figures')">
      <label v-for="it in definitions" :key="it.id" class="choice">
        <input v-model="form.figures" type="checkbox" :value="it.id" /><span>{{ say(it) }}</span>
      </label>
    </div>
    <h3>{{ t('records.forms.questions') }}</h3>
    <p class="small quiet">{{ t('records.forms.questionsLine') }}</p>
    <div v-for="(it, at) in form.questions" :key="at" class="field">
      <Field
        v-model="it.text"
        :label="t('records.forms.question', { n: at + 1 })"
        optional
        hide-label
        limit="AskedQuestion.text"
        testid="form-question"
      />
      <select v-model="it.kind" class="input" :aria-label="t('records.forms.answerKind')">
        <option v-for="kind in ['yesNo', 'number', 'text']" :key="kind" :value="kind">
          {{ t(`records.forms.kinds.${kind}`) }}
        </option>
      </select>
    </div>
    <button
      v-if="form.questions.length < MAX_QUESTIONS"
      type="button"
      class="button"
      data-testid="form-ask"
      @click="form.questions.push({ text: '', kind: 'yesNo' })"
    >
      {{ t('records.forms.ask') }}
    </button>
  </FormSheet>
</template>
