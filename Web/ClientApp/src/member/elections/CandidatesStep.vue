<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { Nominee, Race } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { nameOf } from '@/shared/pages/people'
import NameChoices from './NameChoices.vue'
import OrderedNames from './OrderedNames.vue'
import PeopleField from './PeopleField.vue'
import StepForm from './StepForm.vue'
import { idsOf, type StepProps } from './step'

/** The committee picks the candidates, checks their order, and sends them to the level above. */
const props = defineProps<StepProps>()
const ordering = defineModel<boolean>('ordering')
const { t, term } = useFormat()
const all = props.view.election.races
const races = ref<Race[]>(all.filter((it) => it.elected.length < it.seats).map((it) => ({ ...it })))
// Once the committee is elected, only its members without a leading post can stand.
const leaders = idsOf(all.slice(1).flatMap((it) => it.elected))
const direct = all[0]!.role !== 'committeeMember'
const elected = direct ? [] : all[0]!.elected.filter((it) => !leaders.includes(it.member))
const committee = computed(() => races.value.find((it) => it.role === 'committeeMember'))
const unlisted = ref<string[]>([])
const tried = ref(false)
const labelOf = (race: Race) => t('elections.pick', { role: term('role', race.role), n: race.minCandidates })
const isShort = (race: Race) => race.candidates.length < race.minCandidates
const mayMove = (race: Race, person: Nominee) =>
  race !== committee.value || unlisted.value.includes(person.name)

async function order() {
  if (committee.value) {
    const people = committee.value.candidates
    const sorted = await post('/api/stroke-order', { names: people.map((it) => it.name) })
    committee.value.candidates = sorted.map((it) => people[it.given]!)
    unlisted.value = sorted.filter((it) => it.unlisted).map((it) => it.name)
    for (const race of races.value)
      race.candidates = race.candidates.filter((it) => idsOf(people).includes(it.member))
  }
  tried.value = true
  ordering.value = !races.value.some(isShort)
}

async function send() {
  const candidates = races.value.flatMap(({ role, candidates }) =>
    candidates.map(({ member }) => ({ member, role })),
  )
  await post('/api/elections/{id}/candidates', { candidates }, { id: props.view.election.id })
  await props.reload()
  ordering.value = false
}
</script>

<template>
  <StepForm v-if="!ordering" :label="t('elections.toOrder')" testid="election-order" :run="order">
    <template v-if="view.selected.length">
      <h2>{{ t('elections.selected') }}</h2>
      <ul class="row" data-testid="selected">
        <li v-for="it in view.selected" :key="it" class="tag">{{ it }}</li>
      </ul>
    </template>
    <template v-if="view.suggested.length">
      <h2>{{ t('elections.suggested') }}</h2>
      <ul class="row" data-testid="suggested">
        <li v-for="it in view.suggested" :key="it.member" class="tag">{{ nameOf(it) }} · {{ it.times }}</li>
      </ul>
    </template>
    <p v-if="elected.length">{{ t('elections.proposeAgain') }}</p>
    <p v-else-if="direct && all[0]!.elected.length">{{ t('elections.proposeOthers') }}</p>
    <div v-for="race in races" :key="race.role" :data-testid="`pick-${race.role}`">
      <NameChoices v-if="elected.length" v-model="race.candidates" :people="elected" :label="labelOf(race)" />
      <PeopleField
        v-else-if="!committee || race === committee"
        v-model="race.candidates"
        :election="view.election.id"
        :label="labelOf(race)"
      />
      <NameChoices
        v-else-if="committee.candidates.length"
        v-model="race.candidates"
        :people="committee.candidates"
        :label="labelOf(race)"
      />
      <p v-if="tried && isShort(race)" class="fault small" role="alert">
        {{
          t('elections.short', {
            role: term('role', race.role),
            n: race.minCandidates - race.candidates.length,
          })
        }}
      </p>
    </div>
  </StepForm>
  <template v-else>
    <StepForm :label="t('elections.propose')" testid="election-propose" :run="send">
      <p v-if="unlisted.length" class="fault">
        {{ t('elections.unlisted', { names: unlisted.join('、') }) }}
      </p>
      <template v-for="race in races" :key="race.role">
        <h2>{{ race === committee ? t('elections.byStrokes') : term('role', race.role) }}</h2>
        <OrderedNames
          :people="race.candidates"
          :movable="(it) => mayMove(race, it)"
          @reorder="race.candidates = $event"
        />
      </template>
    </StepForm>
    <button type="button" class="button" @click="ordering = false">
      {{ t('elections.changeCandidates') }}
    </button>
  </template>
</template>
