<script setup lang="ts">
import { computed, onMounted, shallowRef } from 'vue'
import { post } from '@/shared/api/http'
import type { QuizView } from '@/shared/api/schema'
import Icon from '@/shared/components/Icon.vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import PageTitle from '@/shared/pages/PageTitle.vue'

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
const answer = (nth: number, choice: number) =>
  run(() => post('/api/study/quiz/answer', { day: view.value!.day, nth, choice }))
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
        <ul class="stack">
          <li v-for="(option, at) in it.options" :key="at">
            <button
              v-if="it.choice == null"
              type="button"
              class="option"
              data-testid="quiz-option"
              @click="answer(it.nth, at)"
            >
              {{ option }}
            </button>
            <p v-else class="spread option" :class="{ right: at === it.right }">
              <span>{{ option }}</span>
              <span v-if="at === it.choice" class="small">{{ t('study.quiz.yours') }}</span>
              <Icon v-if="at === it.right" name="check" />
            </p>
          </li>
        </ul>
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
.option.right {
  background: var(--pine-soft);
}
</style>
