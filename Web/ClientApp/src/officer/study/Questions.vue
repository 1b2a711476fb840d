<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import type { QuizQuestion } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { withWords } from '@/shared/i18n'
import { randomId } from '@/shared/live/ids'

/** The questions that an item brings to the daily quiz, or those of an exam. */
const MAX = 10
const OPTIONS = 6
/** No option is marked as right. Such a question can be saved, but not asked. */
const UNMARKED = -1
const ImportQuestions = defineAsyncComponent(() => withWords(['tables'], import('./ImportQuestions.vue')))
const props = defineProps<{ title?: string; most?: number }>()
const questions = defineModel<QuizQuestion[]>({ required: true })
const { t } = useFormat()
const importing = ref(false)
const room = computed(() => (props.most ?? MAX) - questions.value.length)

const add = () =>
  questions.value.push({ id: randomId(), text: '', options: ['', ''], right: UNMARKED, why: '' })
function take(read: QuizQuestion[]) {
  questions.value.push(...read)
  importing.value = false
}
const isRight = (it: QuizQuestion, at: number) => (it.rightOnes ?? [it.right]).includes(at)

/** What is emptied at the end is gone, unless it is marked as right: it may be about to be typed again. */
function trim(it: QuizQuestion) {
  while (it.options.length > 2 && !it.options.at(-1) && !isRight(it, it.options.length - 1)) it.options.pop()
}

/** The last field is empty, for one more option. */
function type(it: QuizQuestion, at: number, option: string) {
  it.options[at] = option
  trim(it)
}

function switchKind(it: QuizQuestion) {
  if (it.rightOnes) it.right = it.rightOnes.length === 1 ? it.rightOnes[0]! : UNMARKED
  it.rightOnes = it.rightOnes ? undefined : [it.right].filter((at) => at !== UNMARKED)
  trim(it)
}
</script>

<template>
  <details class="fold" :open="questions.length > 0">
    <summary>{{ title ?? t('study.desk.questions') }}</summary>
    <div class="stack">
      <fieldset v-for="(it, nth) in questions" :key="it.id" class="card stack" data-testid="work-question">
        <Field
          v-model="it.text"
          :label="t('study.desk.question', { n: nth + 1 })"
          limit="QuizQuestion.text"
          optional
          testid="question-text"
        />
        <label class="option">
          <input
            type="checkbox"
            :checked="!!it.rightOnes"
            data-testid="question-multiple"
            @change="switchKind(it)"
          />
          <span>{{ t('study.desk.multiple') }}</span>
        </label>
        <div class="field">
          <span>{{ t('study.desk.options') }}</span>
          <div v-for="at in Math.min(it.options.length + 1, OPTIONS)" :key="at" class="option">
            <input
              v-if="it.rightOnes"
              v-model="it.rightOnes"
              type="checkbox"
              :value="at - 1"
              :disabled="!it.options[at - 1] && !isRight(it, at - 1)"
              :aria-label="t('study.desk.isRight', { n: at })"
              @change="trim(it)"
            />
            <input
              v-else
              v-model="it.right"
              type="radio"
              :name="it.id"
              :value="at - 1"
              :disabled="!it.options[at - 1] && !isRight(it, at - 1)"
              :aria-label="t('study.desk.isRight', { n: at })"
              @change="trim(it)"
            />
            <Field
              :model-value="it.options[at - 1]"
              :label="t('study.desk.option', { n: at })"
              optional
              hide-label
              limit="QuizQuestion.options"
              testid="question-option"
              @update:model-value="type(it, at - 1, $event!)"
            />
          </div>
        </div>
        <Field
          v-model="it.why"
          :label="t('study.desk.because')"
          limit="QuizQuestion.why"
          optional
          testid="question-why"
        />
        <button type="button" class="button slim" @click="questions.splice(nth, 1)">
          {{ t('study.desk.dropQuestion') }}
        </button>
      </fieldset>
      <div v-if="room > 0" class="row">
        <button type="button" class="button slim" data-testid="question-add" @click="add">
          {{ t('study.desk.addQuestion') }}
        </button>
        <button type="button" class="button slim" data-testid="question-import" @click="importing = true">
          {{ t('study.desk.importQuestions') }}
        </button>
      </div>
    </div>
    <!-- The questions stand in a form, which the import's fields must not send. -->
    <form v-if="importing" @submit.stop.prevent>
      <ImportQuestions :room="room" @take="take" @close="importing = false" />
    </form>
  </details>
</template>

<style scoped>
.option {
  display: grid;
  grid-template-columns: 2.75rem minmax(0, 1fr);
  align-items: center;
}
</style>
