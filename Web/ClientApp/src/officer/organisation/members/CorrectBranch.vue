<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import TargetPicker from '@/member/registry/transfer/TargetPicker.vue'
import { post } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import type { MemberLine, RosterOutcome, TransferTarget } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import { nameOf, placeOf } from '@/shared/pages/people'

/** Moves somebody who was entered in the wrong branch. */
const props = defineProps<{ person: MemberLine; ownBranch: string }>()
const emit = defineEmits<{ done: [outcome: RosterOutcome] }>()
const branch = shallowRef<TransferTarget>()
const reason = ref('')
/** Undefined until the hub has found somebody of the same name there. */
const isNamesake = ref<boolean>()

function choose(target?: TransferTarget) {
  branch.value = target
  isNamesake.value = undefined
}
function begin() {
  choose()
  reason.value = ''
}
async function correct() {
  const request = { branch: branch.value!.id, reason: reason.value, isNamesake: isNamesake.value }
  try {
    emit('done', await post('/api/members/{id}/branch', request, { id: props.person.member }))
  } catch (error) {
    if (refusalOf(error).rule === 'roll.branch-namesake') isNamesake.value = false
    throw error
  }
}
</script>

<template>
  <ActButton
    :label="$t('members.branch.open')"
    testid="roster-branch"
    :blocked="!branch"
    :run="correct"
    @open="begin"
  >
    <p>{{ nameOf(person) }} · {{ placeOf(person) }}</p>
    <p class="small quiet">{{ $t('members.branch.effect') }}</p>
    <TargetPicker v-if="!branch" for-others :except="ownBranch" @chosen="choose" />
    <template v-else>
      <p class="spread">
        <b>{{ [branch.name, branch.above].filter(Boolean).join(' · ') }}</b>
        <button type="button" class="button slim" @click="choose()">{{ $t('members.branch.other') }}</button>
      </p>
      <Field
        v-model="reason"
        :label="$t('roll.reason')"
        limit="CorrectBranch.reason"
        testid="branch-reason"
      />
      <label v-if="isNamesake !== undefined" class="choice">
        <input v-model="isNamesake" type="checkbox" data-testid="branch-namesake" />
        <span>{{ $t('members.branch.namesake') }}</span>
      </label>
    </template>
  </ActButton>
</template>
