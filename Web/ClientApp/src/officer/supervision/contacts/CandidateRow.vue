<script setup lang="ts">
import { computed, ref } from 'vue'
import NumberField from '@/member/elections/NumberField.vue'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import ScoreList from '@/member/supervision/selections/ScoreList.vue'
import { post } from '@/shared/api/http'
import type { CandidateLine, ScorePart, SelectionDesk } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import AmendButton from '@/shared/pages/AmendButton.vue'
import AmendmentList from '@/shared/pages/AmendmentList.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'

/** A candidate, and the step that the reader can take for them. */
const props = defineProps<{ line: CandidateLine; desk: SelectionDesk }>()
const emit = defineEmits<{ done: [] }>()
const { t } = useFormat()
const { id } = props.desk.post
const application = props.line.id
const score = ref<number>()
const text = ref('')
const scoring = computed(() => {
  const { runs, post } = props.desk
  return props.line.awaits
    ? 'examine'
    : runs && post.onPaper && props.line.stage === 'test'
      ? 'mark'
      : undefined
})
const deciding = computed(
  () => props.desk.runs && ['decision', 'declined', 'agreed'].includes(props.line.stage),
)
/** The score of a test on paper, while the committee can still correct it. */
const marked = computed(() => {
  const { runs, post } = props.desk
  return runs && post.onPaper && post.state === 'open'
    ? props.line.scores.find((it) => it.part === 'test' && !it.dispute)
    : undefined
})
const decided = computed(() => props.desk.post.state === 'open' && props.line.committeeYes !== undefined)
const said = (yes?: boolean) =>
  t(`contacts.selections.${yes === undefined ? 'undecided' : yes ? 'yes' : 'no'}`)

const give = () =>
  post(`/api/selections/{id}/${scoring.value!}`, { application, score: score.value! }, { id })
const decide = (yes: boolean) => () => post('/api/selections/{id}/decide', { application, yes }, { id })
const answer = (part: ScorePart) => () =>
  post('/api/selections/{id}/dispute', { application, part, text: text.value, score: score.value }, { id })
const edit = useEdit({ score: 'contacts.selections.rightScore' })
const correct = (asked: { reason: string }) =>
  edit.save({ ...asked, application, score: score.value! }, (values, was) =>
    post('/api/selections/{id}/correct-mark', { ...values, was }, { id }),
  )
</script>

<template>
  <li class="stack" data-testid="candidate" :data-stage="line.stage">
    <div>
      <p>
        <b>{{ line.name }}</b>
        {{ ' ' }}
        <span class="tag" :class="{ pine: line.stage === 'chosen' }">{{
          t(`contacts.stages.${line.stage}`)
        }}</span>
      </p>
      <p class="small quiet">
        {{
          t(line.recommendedBy ? 'contacts.selections.by' : 'contacts.selections.applied', {
            name: line.recommendedBy,
          })
        }}
        <template v-if="line.phone"> · {{ line.phone }}</template>
      </p>
    </div>
    <p class="small statement">{{ line.statement }}</p>
    <ScoreList v-slot="{ score: it }" :scores="line.scores">
      <ActButton
        v-if="it.mayAnswer"
        :label="t('contacts.selections.answer')"
        testid="dispute-answer"
        :run="answer(it.part)"
        @open="score = it.score"
        @done="emit('done')"
      >
        <p class="quiet">{{ it.dispute?.text }}</p>
        <NumberField v-model="score" :label="t('contacts.selections.rightScore')" :min="0" :max="100" />
        <Field
          v-model="text"
          :label="t('contacts.selections.answer')"
          limit="AnswerScoreDispute.text"
          testid="text"
        />
      </ActButton>
    </ScoreList>
    <p v-if="deciding" class="small">
      {{
        t('contacts.selections.both', {
          enterprise: said(line.enterpriseYes),
          committee: said(line.committeeYes),
        })
      }}
    </p>
    <div v-if="scoring" class="row">
      <ActButton
        :label="t(`contacts.selections.${scoring}`)"
        :title="line.name"
        :testid="scoring"
        :run="give"
        @open="score = undefined"
        @done="emit('done')"
      >
        <NumberField v-model="score" :label="t('contacts.selections.score')" :min="0" :max="100" />
        <p class="small quiet">{{ t(`contacts.selections.${scoring}Hint`) }}</p>
      </ActButton>
    </div>
    <div v-if="deciding && line.committeeYes === undefined" class="row">
      <ActButton
        v-for="word in ['yes', 'no']"
        :key="word"
        :label="t(`contacts.selections.${word}`)"
        :testid="word"
        :run="decide(word === 'yes')"
        @done="emit('done')"
      >
        <p>{{ t('contacts.selections.final', { name: line.name }) }}</p>
      </ActButton>
    </div>
    <AmendmentList :lines="line.amendments" />
    <div v-if="decided" class="row">
      <AmendButton
        kind="candidateDecision"
        :run="(asked) => post('/api/selections/{id}/undecide', { ...asked, application }, { id })"
        @done="emit('done')"
      />
    </div>
    <div v-else-if="marked" class="row">
      <AmendButton
        kind="testScore"
        :run="correct"
        @open="score = edit.begin(marked).score"
        @done="emit('done')"
      >
        <NumberField v-model="score" :label="t('contacts.selections.rightScore')" :min="0" :max="100" />
      </AmendButton>
    </div>
  </li>
</template>

<style scoped>
.statement {
  white-space: pre-line;
  overflow-wrap: anywhere;
}
</style>
