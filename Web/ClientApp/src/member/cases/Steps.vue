<script setup lang="ts">
import { computed, ref } from 'vue'
import type { CaseStep, CaseView, TakeCaseStep } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { kindOf } from './kinds'
import StepSheet from './StepSheet.vue'

/** What the reader can do next. The hub says which steps these are. */
const props = defineProps<{ view: CaseView; take: (step: TakeCaseStep) => Promise<void> }>()
const ORDER: CaseStep[] = [
  'accept',
  'answer',
  'solved',
  'unsolved',
  'raise',
  'ask',
  'write',
  'decline',
  'take',
  'release',
  'withdraw',
]
const ONE_TAP: CaseStep[] = ['accept', 'solved', 'take', 'release']
const steps = computed(() => ORDER.filter((it) => props.view.may.includes(it)))
const main = computed(() => {
  const { isMine, isPaused, state } = props.view.summary
  if (!isMine || kindOf(props.view.summary.kind)?.leads?.(props.view)) return undefined
  if (!props.view.side) return state === 'filed' ? 'accept' : 'answer'
  return isPaused ? 'write' : undefined
})
const sheet = ref<CaseStep>()

let tapped: CaseStep
const { busy, refusal, submit } = useCommand(async () => {
  await props.take({ step: tapped })
})

function press(step: CaseStep) {
  if (!ONE_TAP.includes(step)) sheet.value = step
  else if (!busy.value) {
    tapped = step
    void submit()
  }
}

const label = (step: CaseStep) =>
  step === 'answer' && props.view.summary.state !== 'accepted'
    ? 'amend'
    : step === 'write' && main.value === step
      ? 'reply'
      : step
</script>

<template>
  <div v-if="steps.length" class="steps">
    <button
      v-for="it in steps"
      :key="it"
      type="button"
      class="button slim"
      :class="{ primary: it === main && !sheet }"
      :data-testid="`step-${it}`"
      @click="press(it)"
    >
      {{ $t(`cases.do.${label(it)}`) }}
    </button>
  </div>
  <RefusalNote :refusal="refusal" />
  <StepSheet v-if="sheet" :view="view" :step="sheet" :take="take" @close="sheet = undefined" />
</template>

<style scoped>
.steps {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
}
</style>
