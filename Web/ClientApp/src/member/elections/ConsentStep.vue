<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import AskButton from './AskButton.vue'
import NoteField from './NoteField.vue'
import OrderedNames from './OrderedNames.vue'
import StepForm from './StepForm.vue'
import { idsOf, type StepProps } from './step'

/** The level above consents to the candidates, and settles the order of those for secretary and deputy. */
const props = defineProps<StepProps>()
const { t, term } = useFormat()
const { id, version, races } = props.view.election
const contested = ref(
  races.filter((it) => it.role !== 'committeeMember' && it.candidates.length > 1).map((it) => ({ ...it })),
)
const note = ref('')
function decide(consents: boolean, note: string) {
  const order = idsOf(contested.value.flatMap((it) => it.candidates))
  return post('/api/elections/{id}/consent', { version, consents, note, order }, { id }).then(props.reload)
}
</script>

<template>
  <StepForm :label="t('elections.consent')" testid="election-consent" :run="() => decide(true, note)">
    <template v-for="race in contested" :key="race.role">
      <h2>{{ t('elections.orderOf', { role: term('role', race.role) }) }}</h2>
      <OrderedNames :people="race.candidates" :movable="() => true" @reorder="race.candidates = $event" />
    </template>
    <NoteField
      v-model="note"
      :label="t(view.isRoot ? 'elections.reference' : 'elections.remark')"
      :required="view.isRoot"
    />
  </StepForm>
  <AskButton
    :label="t('elections.sendBack')"
    testid="election-return"
    :ask="t('elections.reason')"
    :run="(it) => decide(false, it.reason)"
  />
</template>
