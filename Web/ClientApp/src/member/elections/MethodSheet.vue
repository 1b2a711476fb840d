<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import ChoiceField from './ChoiceField.vue'
import PeopleField from './PeopleField.vue'
import { idsOf, type StepProps } from './step'

const props = defineProps<StepProps>()
const emit = defineEmits<{ close: [] }>()
const { id, method, races } = props.view.election
const onPhones = ref(props.view.phonesAllowed && !!method?.onPhones)
const scrutineers = ref(method?.scrutineers ?? [])
const candidates = races.flatMap((it) => [...it.candidates, ...it.elected, ...it.tied])

async function save() {
  await post(
    '/api/elections/{id}/method',
    { onPhones: onPhones.value, scrutineers: idsOf(scrutineers.value) },
    { id },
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
