<script setup lang="ts">
import { computed, onMounted, shallowRef, watch } from 'vue'
import { post } from '@/shared/api/http'
import type { QuizView } from '@/shared/api/schema'
import Icon from '@/shared/components/Icon.vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { chosenOf, rightOf, toggled } from './options'

/** Five questions a day, one after the other. Each answer is stored as it is tapped, and nobody else sees it. */
const { t, day } = useFormat()
const view = shallowRef<QuizView>()
const cards = computed(() => view.value?.cards ?? [])
const open = computed(() => cards.value.findIndex((it) => it.choice == null))
const shown = computed(() => (open.value < 0 ? cards.value : cards.value.slice(0, open.value + 1)))
const right = computed(() => cards.value.filter((it) => it.correct).length)

const { busy, refusal, submit } = useCommand(
  async (work: () => Promise<QuizView>) => (view.value = await work()),
)
const run = (work: () => Promise<QuizView>) => busy.value || submit(work)
const deal = (again = false) => run(() => post('/api/study/quiz', { again }))
/** Of the open 多选题, until they are sent together. */
const ticked = shallowRef<number[]>([])
watch(open, () => (ticked.value = []))
const answer = (nth: number, choice: number, choices?: number[]) =>
  run(() => post('/api/study/quiz/answer', { day: view.value!.day, nth, choice, choices }))
onMounted(() => deal())
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <StateBlock v-if="refusal && !view" :refusal="refusal" retry @retry="deal()" />
    <Loading v-else-if="!view" :rows="5" />
    <StateBlock
      v-else-if="!cards.length"
      :title="t('study.quiz.none')"
      :text="t('study.quiz.noneLine')"
      data-testid="quiz-none"
    />
    <template v-else>
      <section v-for="(it, nth) in shown" :key="it.nth" class="card stack" data-testid="quiz-card">
        <p class="small quiet">{{ t('study.quiz.nth', { n: nth + 1, all: cards.length }) }}</p>
        <h2>{{ it.text }}</h2>
        <p v-if="it.multiple" class="small">{{ t('study.quiz.several') }}</p>
        <ul class="stack">
          <li v-for="(option, at) in it.options" :key="at">
            <button
              v-if="it.choice == null"
              type="button"
              class="option"
              data-testid="quiz-option"
              :aria-pressed="it.multiple && ticked.includes(at)"
              @click="it.multiple ? (ticked = toggled(ticked, at)) : answer(it.nth, at)"
            >
              {{ option }}
            </button>
            <p v-else class="spread option" :class="{ right: rightOf(it).includes(at) }">
              <span>{{ option }}</span>
              <span v-if="chosenOf(it).includes(at)" class="small">{{ t('study.quiz.yours') }}</span>
              <Icon v-if="rightOf(it).includes(at)" name="check" />
            </p>
          </li>
        </ul>
        <button
          v-if="it.choice == null && ticked.length"
          type="button"
          class="button primary"
          data-testid="quiz-send"
          @click="answer(it.nth, ticked[0]!, ticked)"
        >
          {{ t('study.quiz.send') }}
        </button>
        <div v-if="it.choice != null" role="status">
          <p><b>{{ t(it.correct ? 'study.quiz.right' : 'study.quiz.wrong') }}</b> {{ it.why }}</p>
          <RouterLink class="link small" :to="`/study/${it.item}`">{{
            t('study.quiz.source', { title: it.title })
          }}</RouterLink>
        </div>
      </section>
      <RefusalNote :refusal="refusal" />
      <section v-if="open < 0" class="stack" data-testid="quiz-end">
        <p>
          <b>{{ t('study.quiz.end', { n: right, all: cards.length }) }}</b>
          <template v-if="view.points != null">{{ t('study.quiz.points', { n: view.points }) }}</template>
        </p>
        <button v-if="view.more" type="button" class="button" data-testid="quiz-again" @click="deal(true)">
          {{ t('study.quiz.again') }}
        </button>
        <p v-else class="quiet">{{ t('study.quiz.tomorrow') }}</p>
      </section>
      <details v-if="view.mistakes.length" class="fold">
        <summary>{{ t('study.quiz.mistakes') }}</summary>
        <ul class="list">
          <li v-for="it in view.mistakes" :key="it.text">
            <RouterLink class="link" :to="`/study/${it.item}`">{{ it.text }}</RouterLink>
            <p class="small quiet">{{ t('study.quiz.back', { day: day(Date.parse(it.day)) }) }}</p>
          </li>
        </ul>
      </details>
    </template>
    <p class="small quiet">{{ t('study.quiz.private') }}</p>
  </div>
</template>

<style scoped>
ul.stack {
  gap: 8px;
}
.option {
  width: 100%;
  min-height: 2.75rem;
  align-items: center;
  padding: 8px 12px;
  border: 1px solid transparent;
  border-radius: var(--r-m);
  background: var(--sunken);
  text-align: start;
}
button.option {
  border-color: var(--edge);
  background: var(--surface);
}
.option > :not(:first-child) {
  flex: none;
}
.option[aria-pressed='true'] {
  background: var(--ink);
  color: var(--paper);
}
.option.right {
  background: var(--pine-soft);
}
</style>
