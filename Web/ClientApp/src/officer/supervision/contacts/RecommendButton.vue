<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import ChoiceField from '@/member/elections/ChoiceField.vue'
import type { MemberLine } from '@/member/organisation/rights/api'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import LinkSheet from '@/member/supervision/selections/LinkSheet.vue'
import PersonFields from '@/member/supervision/selections/PersonFields.vue'
import PersonPicker from '@/officer/organisation/offices/PersonPicker.vue'
import { post } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import { randomId } from '@/shared/live/ids'
import { nameOf } from '@/shared/pages/people'

/** 组织推荐: a member whose files the officer keeps, or somebody without an account. */
const props = defineProps<{ id: string; node: string }>()
const emit = defineEmits<{ done: [] }>()
const { t } = useFormat()
const blank = () => ({ name: '', phone: '', statement: '', link: randomId() })
const form = reactive(blank())
const known = ref(true)
const person = ref<MemberLine>()
const sent = ref(false)
const kinds = computed(
  () =>
    [
      [true, t('contacts.selections.member')],
      [false, t('contacts.selections.outsider')],
    ] as const,
)

function reset() {
  Object.assign(form, blank())
  person.value = undefined
  sent.value = false
}
async function recommend() {
  const whom = known.value ? { member: person.value?.member, statement: form.statement } : form
  await post('/api/selections/{id}/recommend', whom, { id: props.id })
  sent.value = true
}
</script>

<template>
  <ActButton
    :label="t('selections.recommend')"
    testid="recommend"
    :run="recommend"
    @open="reset"
    @done="emit('done')"
  >
    <ChoiceField v-model="known" :label="t('contacts.selections.whom')" :options="kinds" />
    <PersonPicker v-if="known" v-model="person" :node="node" />
    <PersonFields v-else v-model:name="form.name" v-model:phone="form.phone" />
    <Field
      v-model="form.statement"
      :label="t('contacts.selections.why')"
      limit="EnterSelection.statement"
      testid="text"
    />
  </ActButton>
  <p v-if="sent && known" class="small" role="status">
    {{ t('contacts.selections.recommended', { name: nameOf(person) }) }}
  </p>
  <LinkSheet
    v-else-if="sent"
    :path="`/applicant#${form.link}`"
    :text="t('selections.link.handOver', { name: form.name })"
    @close="reset"
  />
</template>
