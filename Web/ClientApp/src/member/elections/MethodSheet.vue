<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'
import { nameOf } from '@/shared/pages/people'
import ChoiceField from './ChoiceField.vue'
import PeopleField from './PeopleField.vue'
import { idsOf, type StepProps } from './step'

const props = defineProps<StepProps>()
const emit = defineEmits<{ close: [] }>()
const { id, method, races } = props.view.election
const edit = useEdit({
  onPhones: 'elections.phones',
  scrutineers: ['elections.pickScrutineers', (ids: string[]) => ids.map(nameById)],
})
const onPhones = ref(props.view.phonesAllowed && !!method?.onPhones)
const scrutineers = ref(method?.scrutineers ?? [])
const candidates = races.flatMap((it) => [...it.candidates, ...it.elected, ...it.tied])

edit.begin({ onPhones: method?.onPhones, scrutineers: idsOf(scrutineers.value) })

function nameById(member: string): string {
  const known = [...scrutineers.value, ...(props.view.election.method?.scrutineers ?? [])]
  return nameOf(known.find((it) => it.member === member)) || '…'
}

async function save() {
  await edit.save({ onPhones: onPhones.value, scrutineers: idsOf(scrutineers.value) }, (values, was) =>
    post('/api/elections/{id}/method', { ...values, was }, { id }),
  )
  await props.reload()
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="$t('elections.steps.method')"
    :confirm="$t('act.save')"
    testid="method-save"
    :run="save"
    @close="emit('close')"
  >
    <ChoiceField
      v-if="view.phonesAllowed"
      v-model="onPhones"
      :label="$t('elections.how')"
      :options="[
        [false, $t('elections.paper')],
        [true, $t('elections.phones')],
      ]"
    />
    <p v-else class="quiet">{{ $t('elections.paperOnly') }}</p>
    <PeopleField
      v-model="scrutineers"
      :election="id"
      :label="$t('elections.pickScrutineers')"
      any-member
      :except="candidates"
    />
  </FormSheet>
</template>
