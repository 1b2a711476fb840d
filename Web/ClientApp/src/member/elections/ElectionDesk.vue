<script setup lang="ts">
import { computed, ref } from 'vue'
import { useFormat } from '@/shared/format/useFormat'
import CandidatesStep from './CandidatesStep.vue'
import ConfirmStep from './ConfirmStep.vue'
import ConsentStep from './ConsentStep.vue'
import ResultStep from './ResultStep.vue'
import Steps from './Steps.vue'
import SuggestStep from './SuggestStep.vue'
import VotingStep from './VotingStep.vue'
import { namesOf, type StepProps } from './step'

/** An election in six steps. Everybody sees where it is, and gets the step that is theirs. */
const props = defineProps<StepProps & { gathering?: string; late?: boolean }>()
const STEPS = ['candidates', 'order', 'method', 'ballot', 'result', 'confirm']
const { t, term } = useFormat()
const ordering = ref(false)
const election = computed(() => props.view.election)
const shared = computed(() => ({ view: props.view, reload: props.reload }))
const adopted = computed(() => {
  const meeting = election.value.method?.adoptedIn
  return !!meeting && meeting === (props.gathering ?? meeting)
})
const step = computed(() => {
  const { stage, races } = election.value
  if (stage !== 'voting')
    return { nominating: ordering.value ? 1 : 0, proposed: 1, elected: 5, confirmed: 6, cancelled: -1 }[stage]
  if (!adopted.value) return 2
  return races[0]!.ballots && props.view.votes.at(-1)?.state === 'closed' ? 4 : 3
})
</script>

<template>
  <div class="stack" data-testid="election" :data-stage="election.stage">
    <Steps v-if="step >= 0" :steps="STEPS.map((it) => t(`elections.steps.${it}`))" :current="step" />
    <p role="status">
      <b>{{ t(`elections.stage.${election.stage}`) }}</b> · {{ t('elections.years', { n: election.years }) }}
    </p>
    <p v-if="election.note" class="quiet">{{ t('elections.note', { note: election.note }) }}</p>
    <ResultStep v-if="step >= 5" v-bind="shared" />
    <ul v-else class="small">
      <li v-for="race in election.races" :key="race.role" :data-testid="`race-${race.role}`">
        <b>{{ t('elections.seats', { role: term('role', race.role), n: race.seats }) }}</b>
        <template v-if="race.elected.length">
          · {{ t('elections.elected', { names: namesOf(race.elected) }) }}</template
        >
        <template v-else-if="race.candidates.length">
          · {{ t('elections.candidates', { names: namesOf(race.candidates) }) }}</template
        >
      </li>
    </ul>
    <template v-if="election.stage === 'nominating'">
      <SuggestStep v-if="!view.organises" v-bind="shared" />
      <template v-else>
        <CandidatesStep v-model:ordering="ordering" v-bind="shared" />
        <details v-if="view.isMember" class="fold">
          <summary>{{ t('elections.ownSuggestions') }}</summary>
          <SuggestStep v-bind="shared" />
        </details>
      </template>
    </template>
    <VotingStep
      v-else-if="election.stage === 'voting'"
      v-bind="shared"
      :gathering="gathering"
      :adopted="adopted"
      :late="late"
    />
    <template v-else-if="view.approves && !gathering">
      <ConsentStep v-if="election.stage === 'proposed'" :key="election.version" v-bind="shared" />
      <ConfirmStep v-else-if="election.stage === 'elected'" v-bind="shared" />
    </template>
  </div>
</template>
