<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { Nominee } from '@/shared/api/schema'
import PeopleField from './PeopleField.vue'
import StepForm from './StepForm.vue'
import { idsOf, namesOf, type StepProps } from './step'

const props = defineProps<StepProps>()
const chosen = ref<Nominee[]>(props.view.own)
const send = () =>
  post('/api/elections/{id}/suggest', { members: idsOf(chosen.value) }, { id: props.view.election.id }).then(
    props.reload,
  )
</script>

<template>
  <StepForm :label="$t('elections.suggest')" testid="election-suggest" :quiet="view.organises" :run="send">
    <PeopleField
      v-model="chosen"
      :election="view.election.id"
      :label="$t('elections.whom')"
      data-testid="suggest-people"
    />
    <p class="small quiet">{{ $t('elections.suggestLine') }}</p>
    <p v-if="view.own.length" role="status" data-testid="own-suggestions">
      {{ $t('elections.youSuggested', { names: namesOf(view.own) }) }}
    </p>
  </StepForm>
</template>
