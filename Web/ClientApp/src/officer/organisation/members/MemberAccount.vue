<script setup lang="ts">
import { ref } from 'vue'
import type { MemberLine } from '@/member/organisation/rights/api'
import { post } from '@/shared/api/http'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Field from '@/shared/forms/Field.vue'
import { useGet } from '@/shared/reading/useGet'
import { useEdit } from '@/shared/forms/edits/useEdit'
import { nameOf } from '@/shared/pages/people'

/** What on a member's file decides how they sign in. */
const props = defineProps<{ person: MemberLine }>()
const id = props.person.member
const { data, refusal, load } = useGet('/api/members/{id}/account', () => ({ id }))
const edit = useEdit({ staffNumber: 'members.staff.title' })
const typed = ref<string>()
const removing = ref(false)
const remove = () => post('/api/members/{id}/factors/remove', {}, { id }).then(() => load())

async function save() {
  await edit.save({ staffNumber: typed.value ?? '' }, (values, was) =>
    post('/api/members/{id}/staff-number', { ...values, was }, { id }),
  )
  typed.value = undefined
  await load()
}
</script>

<template>
  <RefusalNote :refusal="refusal" />
  <template v-if="data">
    <div class="spread">
      <p data-testid="staff-number">
        <span class="quiet">{{ $t('members.staff.title') }}</span>
        {{ data.staffNumber.text ?? $t('members.staff.none') }}
      </p>
      <button
        v-if="data.mayChange"
        type="button"
        class="button slim"
        data-testid="staff-change"
        @click="typed = edit.begin({ staffNumber: data.staffNumber.text ?? '' }).staffNumber"
      >
        {{ $t('members.staff.change') }}
      </button>
    </div>
    <p v-if="data.staffNumber.isShared" class="small">{{ $t('members.staff.shared') }}</p>
    <div v-if="data.hasFactor" class="spread">
      <p>{{ $t('members.factor.on') }}</p>
      <button
        v-if="data.mayChange"
        type="button"
        class="button slim"
        data-testid="factor-remove"
        @click="removing = true"
      >
        {{ $t('members.factor.remove') }}
      </button>
    </div>
  </template>
  <ConfirmSheet
    v-if="removing"
    :title="$t('members.factor.ask', { name: nameOf(person) })"
    :text="`${$t('members.code.check')} ${$t('members.factor.effect')}`"
    :confirm="$t('members.factor.remove')"
    :run="remove"
    @close="removing = false"
  />
  <FormSheet
    v-if="typed !== undefined"
    :title="$t('members.staff.of', { name: nameOf(person) })"
    :confirm="$t('members.staff.save')"
    testid="staff-save"
    :run="save"
    @close="typed = undefined"
  >
    <Field v-model="typed" :label="$t('members.staff.title')" optional testid="staff-input" />
    <p class="quiet">{{ $t('members.staff.effect') }}</p>
  </FormSheet>
</template>
