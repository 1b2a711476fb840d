<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import AskButton from '@/member/elections/AskButton.vue'
import ChoiceField from '@/member/elections/ChoiceField.vue'
import NoteField from '@/member/elections/NoteField.vue'
import StepForm from '@/member/elections/StepForm.vue'
import Steps from '@/member/elections/Steps.vue'
import SubjectPage from '@/member/elections/SubjectPage.vue'
import { useWatched } from '@/member/elections/useWatched'
import { get, post } from '@/shared/api/http'
import type { GiveReason } from '@/shared/api/schema'
import Bar from '@/shared/components/Bar.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useSession } from '@/shared/stores/session'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'

/** The election to one post, from self-nomination to the winner's answer. */
const { id } = defineProps<{ id: string }>()
const STAGES = ['nominating', 'voting', 'won', 'filled']
const { t, say, dayClock } = useFormat()
const session = useSession()
const { data, refusal, load } = useWatched(
  () => get('/api/post-elections/{id}', { id }),
  (it) => it.election.node,
)
const stage = computed(() => data.value?.election.stage ?? '')
const candidate = (member?: string) => data.value?.candidates.find((it) => it.member === member)
const own = computed(() => candidate(session.me?.member))
const winner = computed(() => candidate(data.value?.election.winner))
const round = computed(() => data.value?.rounds.at(-1))
const statement = ref('')
const choice = ref<number>()
watch(
  () => round.value?.round,
  () => (choice.value = undefined),
)

function optionsOf(round: number): string[] {
  const names = data.value!.candidates.filter((it) => it.round >= round).map(nameOf)
  return [
    ...(names.length > 1 ? names : [t('posts.aye', { name: names[0] }), t('posts.no')]),
    t('posts.abstain'),
  ]
}
const stand = () =>
  post('/api/post-elections/{id}/stand', { stands: !own.value, statement: statement.value }, { id }).then(
    load,
  )
const vote = () =>
  post('/api/post-elections/{id}/vote', { round: round.value!.round, choice: choice.value! }, { id }).then(
    load,
  )
const answer = (accepts = true) => post('/api/post-elections/{id}/accept', { accepts }, { id }).then(load)
const cancel = (asked: GiveReason) => post('/api/post-elections/{id}/cancel', asked, { id }).then(load)
</script>

<template>
  <SubjectPage
    v-slot="{ view }"
    :data="data"
    :refusal="refusal"
    :title="(it) => t(`posts.role.${it.election.role}`)"
    @retry="load"
  >
    <p class="quiet">
      {{ t(`posts.duty.${view.election.role}`) }} {{ t('elections.years', { n: view.election.years }) }}
    </p>
    <section class="card main stack" data-testid="post" :data-stage="stage">
      <Steps
        v-if="STAGES.includes(stage)"
        :steps="STAGES.slice(0, 3).map((it) => t(`posts.steps.${it}`))"
        :current="STAGES.indexOf(stage)"
      />
      <h2 v-if="winner">{{ t('posts.winner', { name: nameOf(winner) }) }}</h2>
      <p>
        <b>{{ t(`posts.stage.${stage}`) }}</b>
        <template v-if="view.election.endsAt">
          · {{ t('posts.until', { time: dayClock(view.election.endsAt) }) }}</template
        >
      </p>
      <p v-if="view.election.reason" class="quiet">{{ view.election.reason }}</p>
      <template v-if="stage === 'nominating'">
        <p v-if="view.cannotStand" class="quiet">{{ say(view.cannotStand) }}</p>
        <StepForm
          v-else
          :label="t(own ? 'posts.withdraw' : 'posts.stand')"
          testid="post-stand"
          :quiet="!!own"
          :run="stand"
        >
          <NoteField v-if="!own" v-model="statement" :label="t('posts.statement')" />
        </StepForm>
      </template>
      <template v-else-if="stage === 'voting' && round">
        <p role="status" data-testid="turnout">
          {{ t('posts.turnout', { n: round.ballots, of: round.voters }) }}
        </p>
        <Bar :share="round.ballots / round.voters" />
        <StepForm v-if="view.ballot === 'due'" :label="t('posts.vote')" testid="post-vote" ballot :run="vote">
          <ChoiceField
            v-model="choice"
            :label="t(round.round > 1 ? 'posts.again' : 'posts.choose')"
            :options="[...optionsOf(round.round).entries()]"
          />
          <p class="small quiet">{{ t('elections.secret') }}</p>
        </StepForm>
        <p v-else class="quiet">{{ t(`posts.ballot.${view.ballot}`) }}</p>
        <p class="small quiet">{{ t(view.election.needsMajority ? 'posts.majority' : 'posts.plurality') }}</p>
      </template>
      <template v-else-if="stage === 'won' && own === winner">
        <StepForm :label="t('posts.accept')" testid="post-accept" :run="answer" />
        <AskButton
          :label="t('posts.decline')"
          testid="post-decline"
          :text="t('posts.declineLine')"
          :run="() => answer(false)"
        />
      </template>
    </section>
    <p v-if="view.rounds.length" class="small quiet">{{ t('posts.fewBallots') }}</p>
    <section
      v-for="it in view.rounds.filter((one) => one.counts).reverse()"
      :key="it.round"
      class="card stack"
    >
      <h2>{{ t('posts.result', { n: it.round }) }}</h2>
      <p class="small quiet">{{ t('posts.turnout', { n: it.ballots, of: it.voters }) }}</p>
      <div v-for="(option, n) in optionsOf(it.round)" :key="n">
        <p class="spread">{{ option }}<span class="figure">{{ it.counts![n] }}</span></p>
        <Bar :share="it.counts![n]! / (it.ballots || 1)" />
      </div>
    </section>
    <section class="card stack">
      <h2>{{ t('elections.steps.candidates') }}</h2>
      <p v-if="!view.candidates.length" class="quiet">{{ t('posts.nobody') }}</p>
      <ul v-else class="list">
        <li v-for="it in view.candidates" :key="it.member">
          <b><PersonName :of="it" /></b>
          <p class="quiet">{{ it.statement }}</p>
        </li>
      </ul>
    </section>
    <AskButton
      v-if="view.organises && ['nominating', 'voting'].includes(stage)"
      :label="t('elections.cancel')"
      testid="post-cancel"
      :ask="t('elections.reason')"
      :run="cancel"
    />
  </SubjectPage>
</template>
