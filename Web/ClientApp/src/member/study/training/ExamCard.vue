<script setup lang="ts">
import { computed, ref } from 'vue'
import { chosenOf, rightOf, rightWords, toggled } from '@/member/study/options'
import { post } from '@/shared/api/http'
import type { ClassPlan, ExamQuestion, ExamView } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import Countdown from '@/shared/components/Countdown.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'

/** An exam or a course's quiz. The countdown is only a display: the server hands in when time is up. */
const props = defineProps<{ id: string; exam: ExamView; plan: ClassPlan; reload: () => Promise<void> }>()
const { t, say } = useFormat()
const { act, busy, fault } = useCommands(props.reload)
const at = { id: props.id }
const handingIn = ref(false)
const lastTapped = ref<number>()
const unanswered = computed(() => props.exam.questions.filter((it) => it.choice === undefined).length)

const start = () => act(() => post('/api/training/classes/{id}/exam/start', {}, at))
const isRight = (it: ExamQuestion) => chosenOf(it).join() === rightOf(it).join()
/** By question: what was sent last, while it is on its way. A quick second tap builds on it. */
const sent = new Map<number, number[]>()

async function answer(question: number, choice: number) {
  lastTapped.value = question
  const it = props.exam.questions[question]!
  const choices = it.multiple ? toggled(sent.get(question) ?? chosenOf(it), choice) : undefined
  if (choices) sent.set(question, choices)
  await act(() => post('/api/training/classes/{id}/exam/answer', { question, choice, choices }, at))
  if (sent.get(question) === choices) sent.delete(question)
}
function handIn() {
  lastTapped.value = undefined
  return act(() => post('/api/training/classes/{id}/exam/hand-in', {}, at))
}
</script>

<template>
  <section class="card stack" data-testid="exam">
    <div class="spread">
      <h2>{{ t(plan.online ? 'training.exam.quiz' : 'training.exam.title') }}</h2>
      <Countdown v-if="exam.endsAt" v-slot="{ text }" :to="exam.endsAt"
        ><span class="running" role="timer">{{ t('training.exam.left', { t: text }) }}</span></Countdown
      >
    </div>
    <p class="small quiet">
      {{ t('training.exam.rule', { n: exam.questionCount, minutes: plan.examMinutes }) }}
    </p>
    <p v-if="exam.score !== undefined" role="status" data-testid="exam-result">
      <b>{{ t(exam.passed ? 'training.exam.passed' : 'training.exam.failed', { n: exam.score }) }}</b>
      {{ exam.passed && plan.online ? t('training.exam.earned', { n: plan.hours }) : '' }}
    </p>
    <fieldset v-for="(it, nth) in exam.questions" :key="nth" class="stack" data-testid="exam-question">
      <legend class="legend">{{ nth + 1 }}. {{ it.text }}</legend>
      <template v-if="exam.endsAt">
        <p v-if="it.multiple" class="small">{{ t('training.exam.several') }}</p>
        <!-- An option shows as chosen only once the server has stored it. -->
        <button
          v-for="(option, choice) in it.options"
          :key="choice"
          type="button"
          class="button wide option"
          :aria-pressed="chosenOf(it).includes(choice)"
          @click="answer(nth, choice)"
        >
          {{ option }}
        </button>
        <RefusalNote v-if="lastTapped === nth" :refusal="fault" />
      </template>
      <p v-else class="small">
        <span class="tag" :class="isRight(it) ? 'pine' : 'ochre'">{{
          t(isRight(it) ? 'training.exam.right' : 'training.exam.wrong')
        }}</span>
        {{ t('training.exam.key', { option: rightWords(it), why: it.why }) }}
      </p>
    </fieldset>
    <button
      v-if="exam.endsAt"
      type="button"
      class="button primary"
      data-testid="exam-hand-in"
      @click="handingIn = true"
    >
      {{ t('training.exam.handIn') }}
    </button>
    <button
      v-else-if="!exam.blocked"
      type="button"
      class="button"
      :class="{ primary: plan.online }"
      :aria-busy="busy"
      data-testid="exam-start"
      @click="start"
    >
      {{ t('training.exam.start', { n: exam.attemptsLeft }) }}
    </button>
    <p v-else-if="!exam.passed" class="quiet">{{ say(exam.blocked) }}</p>
    <RefusalNote v-if="lastTapped === undefined || !exam.endsAt" :refusal="fault" />
    <ConfirmSheet
      v-if="handingIn"
      :title="t('training.exam.handIn')"
      :text="unanswered ? t('training.exam.unanswered', { n: unanswered }) : t('training.exam.final')"
      :confirm="t('training.exam.handIn')"
      :run="handIn"
      @close="handingIn = false"
    />
  </section>
</template>

<style scoped>
fieldset {
  gap: 8px;
  margin-block: 4px;
}
.option {
  justify-content: start;
  font-weight: 400;
  text-align: left;
  word-break: normal;
}
.option[aria-pressed='true'] {
  background: var(--ink);
  color: var(--paper);
}
</style>
