<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import SelectField from '@/member/dues/SelectField.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'
import { nameOf } from '@/shared/pages/people'
import type { StepProps } from './step'

/** The posts that the election gives, and how the new committee shares out its portfolios. */
const props = defineProps<StepProps>()
const PORTFOLIOS = ['organisation', 'publicity', 'discipline'] as const
const { t, term } = useFormat()
const election = computed(() => props.view.election)
const committee = computed(
  () => election.value.races.find((it) => it.role === 'committeeMember')?.elected ?? [],
)
const nameById = (member: string) =>
  nameOf(election.value.races.flatMap((it) => it.elected).find((it) => it.member === member))
const options = computed(() => [
  ['', t('elections.nobody')] as const,
  ...committee.value.map((it) => [it.member, nameOf(it)] as const),
])
const shares = ref<typeof election.value.portfolios>()
const edit = useEdit({
  portfolios: [
    'elections.share',
    (all: typeof election.value.portfolios) => all.map((it) => [term('role', it.role), nameById(it.member)]),
  ],
})
function open() {
  edit.begin(election.value)
  shares.value = PORTFOLIOS.map((role) => ({
    role,
    member: election.value.portfolios.find((it) => it.role === role)?.member ?? '',
  }))
}

async function save() {
  await edit.save({ portfolios: shares.value!.filter((it) => it.member) }, (values, was) =>
    post('/api/elections/{id}/portfolios', { ...values, was }, { id: election.value.id }),
  )
  await props.reload()
  shares.value = undefined
}
</script>

<template>
  <ul class="list" data-testid="election-posts">
    <li v-for="it in view.incoming" :key="it.member + it.role" class="spread">
      <b>{{ nameById(it.member) }}</b><span class="tag">{{ term('role', it.role) }}</span>
    </li>
  </ul>
  <button
    v-if="view.organises && committee.length && election.stage === 'elected'"
    type="button"
    class="button"
    data-testid="election-share"
    @click="open"
  >
    {{ t('elections.share') }}
  </button>
  <FormSheet
    v-if="shares"
    :title="t('elections.share')"
    :confirm="t('act.save')"
    testid="share-save"
    :run="save"
    @close="shares = undefined"
  >
    <SelectField
      v-for="it in shares"
      :key="it.role"
      v-model="it.member"
      :label="term('role', it.role)"
      :options="options"
    />
  </FormSheet>
</template>
