<script setup lang="ts">
import { computed, ref } from 'vue'
import { toggled } from '@/member/study/options'
import { post } from '@/shared/api/http'
import type { CandidateStep, OwnApplication, ScorePart } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import AppealLink from '@/shared/pages/AppealLink.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import PostFacts from './PostFacts.vue'
import ScoreList from './ScoreList.vue'
import AmendmentList from '@/shared/pages/AmendmentList.vue'

/** An application as the candidate reads it: by their link, or as a member. */
const props = defineProps<{ application: OwnApplication; link?: string }>()
const emit = defineEmits<{ done: [] }>()
const { t, date } = useFormat()
const choices = ref<number[][]>([])
const text = ref('')
const line = computed(() => {
  const { stage, result, post, questions, recommendedBy } = props.application
  const test = post.onPaper ? 'paper' : questions.length ? 'now' : 'test'
  const key = stage === 'chosen' ? result : stage === 'test' ? test : stage
  return t(`selections.own.${key}`, { name: recommendedBy, mark: post.passMark, day: date(post.closesAt) })
})

const take = (step: CandidateStep, part?: ScorePart) => () =>
  post(props.link ? '/api/applicant/step' : '/api/me/selections/step', {
    step,
    part,
    link: props.link,
    application: props.application.id,
    answers: choices.value.flatMap((it) => it.slice(0, 1)),
    choices: choices.value,
    text: text.value,
  })
</script>

<template>
  <article class="card stack" data-testid="application" :data-stage="application.stage">
    <h2>{{ application.post.title }}</h2>
    <PostFacts :post="application.post" />
    <p class="small">{{ application.name }} · {{ application.statement }}</p>
    <p role="status"><b>{{ line }}</b></p>
    <p v-if="application.answer">{{ t('selections.answered', { text: application.answer }) }}</p>
    <AppealLink v-if="!link && application.stage === 'notChosen'" />
    <ScoreList v-slot="{ score }" :scores="application.scores">
      <ActButton
        v-if="!score.dispute"
        :label="t('selections.wrong')"
        :title="t(`selections.parts.${score.part}`)"
        :confirm="t('selections.send')"
        testid="dispute"
        :run="take('dispute', score.part)"
        @open="text = ''"
        @done="emit('done')"
      >
        <Field
          v-model="text"
          :label="t('selections.whatIsWrong')"
          limit="TakeCandidateStep.text"
          testid="text"
        />
      </ActButton>
    </ScoreList>
    <AmendmentList :lines="application.amendments" />
    <div v-if="application.post.state === 'open' && application.stage !== 'withdrawn'" class="row">
      <ActButton
        v-if="application.stage === 'recommended'"
        :label="t('selections.agree')"
        testid="agree"
        :run="take('agree')"
        @done="emit('done')"
      >
        <p>{{ t('selections.privacy') }}</p>
      </ActButton>
      <ActButton
        v-if="application.questions.length"
        :label="t('selections.takeTest')"
        :confirm="t('selections.handIn')"
        testid="test"
        :run="take('handIn')"
        @done="emit('done')"
      >
        <p class="small quiet">{{ t('selections.onlyOnce') }}</p>
        <fieldset v-for="(question, nth) in application.questions" :key="nth">
          <legend class="legend">{{ nth + 1 }}. {{ question.text }}</legend>
          <p v-if="question.multiple" class="small">{{ t('selections.several') }}</p>
          <div class="choices">
            <label v-for="(option, at) in question.options" :key="at" class="choice">
              <input
                :type="question.multiple ? 'checkbox' : 'radio'"
                :name="`question-${nth}`"
                :value="at"
                :checked="choices[nth]?.includes(at)"
                :required="!choices[nth]?.length"
                @change="choices[nth] = question.multiple ? toggled(choices[nth] ?? [], at) : [at]"
              />
              <span>{{ option }}</span>
            </label>
          </div>
        </fieldset>
      </ActButton>
      <ActButton
        :label="t('selections.withdraw')"
        testid="withdraw"
        :run="take('withdraw')"
        @done="emit('done')"
      >
        <p>{{ t('selections.withdrawAsk') }}</p>
      </ActButton>
    </div>
    <p v-if="application.deletedAt" class="small quiet">
      {{ t('selections.deleted', { day: date(application.deletedAt) }) }}
    </p>
  </article>
</template>
