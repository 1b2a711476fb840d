<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { ReportView } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import AmendButton from '@/shared/pages/AmendButton.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useEdit } from '@/shared/forms/edits/useEdit'

/** Corrects one of the answers of a report that was sent. */
const props = defineProps<{ report: ReportView }>()
const emit = defineEmits<{ done: [] }>()
const question = ref(0)
const answer = ref('')
const { t } = useFormat()
const chosen = computed(() => props.report.questions[question.value])
const say = (it: string) => (chosen.value?.kind === 'yesNo' ? t(`records.forms.${it}`) : it)
const edit = useEdit({ answer: ['records.forms.rightAnswer', say] })

const fill = () => (answer.value = edit.begin({ answer: chosen.value?.answer ?? '' }).answer)
const correct = (asked: { reason: string }) =>
  edit.save({ ...asked, question: question.value, answer: answer.value }, (values, was) =>
    post(
      '/api/forms/{id}/reports/{branch}/correct',
      { ...values, was },
      { id: props.report.form.id, branch: props.report.node },
    ),
  )
</script>

<template>
  <AmendButton kind="reportAnswer" :run="correct" @open="fill" @done="emit('done')">
    <select v-model="question" class="input" :aria-label="$t('records.forms.whichQuestion')" @change="fill">
      <option v-for="(it, at) in report.questions" :key="at" :value="at">{{ it.text }}</option>
    </select>
    <div
      v-if="chosen?.kind === 'yesNo'"
      class="choices"
      role="radiogroup"
      :aria-label="$t('records.forms.rightAnswer')"
    >
      <label v-for="word in ['yes', 'no']" :key="word" class="choice">
        <input v-model="answer" type="radio" name="corrected" :value="word" required />
        <span>{{ $t(`records.forms.${word}`) }}</span>
      </label>
    </div>
    <Field v-else v-model="answer" :label="$t('records.forms.rightAnswer')" limit="CorrectAnswer.answer" />
  </AmendButton>
</template>
