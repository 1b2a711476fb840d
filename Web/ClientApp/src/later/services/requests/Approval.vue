<script setup lang="ts">
import { reactive, watch } from 'vue'
import { takeStep } from '@/member/cases/api'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import type { CaseView } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'

/** The answer 同意, drafted from the parts. The hub adds the agencies' conditions in their own words. */
const props = defineProps<{ view: CaseView }>()
const emit = defineEmits<{ done: [] }>()
const { t } = useFormat()
const { id, subject } = props.view.summary
const names = () =>
  props.view.summary.parts
    .filter((it) => it.outcome?.startsWith('yes'))
    .map((it) => it.name)
    .join(t('cases.comma'))
const draft = (field: string) => t(`requests.approval.${field}`, { names: names(), subject })
const answer = reactive({
  findings: draft('findings'),
  decision: draft('decision'),
  rule: draft('rule'),
  remedy: draft('remedy'),
})
watch(names, () => (answer.findings = draft('findings')))

const { busy, refusal, submit, attach } = useForm(async () => {
  await takeStep({ id }, { step: 'answer', answer: { ...answer, outcome: 'approved' } })
  emit('done')
})
</script>

<template>
  <form :ref="attach" class="card stack" data-testid="approval" @submit.prevent="submit">
    <h2>{{ t('requests.approval.title') }}</h2>
    <p class="text">{{ Object.values(answer).join('\n') }}</p>
    <details class="fold">
      <summary>{{ t('requests.approval.edit') }}</summary>
      <Field
        v-for="(_, it) in answer"
        :key="it"
        v-model="answer[it]"
        :label="t(`cases.answer.${it}`)"
        :limit="`WrittenAnswer.${it}`"
        optional
        :rows="2"
        :testid="`approval-${it}`"
      />
    </details>
    <p class="small quiet">{{ t('requests.approval.quotes') }}</p>
    <RefusalNote :refusal="refusal" />
    <button class="button primary" :aria-busy="busy" data-testid="request-approve">
      {{ t('requests.approval.send') }}
    </button>
  </form>
</template>

<style scoped>
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
