<script setup lang="ts">
import { computed, ref } from 'vue'
import { useCaseWords } from '@/member/cases/useCaseWords'
import { newReceipt } from '@/member/organisation/rights/api'
import Field from '@/shared/forms/Field.vue'
import { sharedOrigin } from '@/shared/pages/https'
import type { CaseView, TakeMediationStep } from '@/shared/api/schema'
import CopyField from '@/shared/components/CopyField.vue'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useGet } from '@/shared/reading/useGet'
import { nameOf } from '@/shared/pages/people'

/** Lets a side in: by the account of a member with that name, or by a code that only this device has seen. */
const props = defineProps<{
  view: CaseView
  side: string
  take: (step: TakeMediationStep) => Promise<void>
}>()
const emit = defineEmits<{ close: [] }>()
const { partyName } = useCaseWords()
const { data, refusal } = useGet('/api/mediations/{id}/namesakes', () => ({
  id: props.view.summary.id,
  side: props.side,
}))
const code = newReceipt()
const address = computed(() => `${sharedOrigin()}/services/code`)
const member = ref('')

async function send() {
  await props.take({
    step: 'invite',
    side: props.side,
    ...(member.value ? { member: member.value } : { code }),
  })
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="$t('mediations.inviteWho', { name: partyName(view, side) })"
    :confirm="$t('mediations.invite')"
    testid="invite-send"
    :fault="refusal"
    :run="send"
    @close="emit('close')"
  >
    <Field
      v-if="data?.items.length"
      v-model="member"
      :label="$t('mediations.how')"
      optional
      testid="invite-member"
    >
      <option value="">{{ $t('mediations.access.code') }}</option>
      <option v-for="it in data.items" :key="it.member" :value="it.member">
        {{ $t('mediations.accountOf', { name: nameOf(it), node: it.nodeName }) }}
      </option>
    </Field>
    <template v-if="!member">
      <CopyField :label="$t('mediations.handOver')" :text="`${address}\n${code}`" />
      <p class="small quiet">{{ $t('mediations.codeOnce') }}</p>
    </template>
  </FormSheet>
</template>
