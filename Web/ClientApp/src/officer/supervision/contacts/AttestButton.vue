<script setup lang="ts">
import { reactive, shallowRef } from 'vue'
import NumberField from '@/member/elections/NumberField.vue'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import { post } from '@/shared/api/http'
import type { AttestedFacts as Facts } from '@/shared/api/schema'
import AttestedFacts from './AttestedFacts.vue'

/** Asks for an attestation, which is the sender's consent: as the contact by a link, otherwise as the secretary. */
const props = defineProps<{ link?: string; enterprise?: string; facts?: Facts }>()
const emit = defineEmits<{ done: [] }>()
const form = reactive({ bank: '', purpose: '', days: 90 })
const shown = shallowRef(props.facts)

async function preview() {
  const { link } = props
  // If the hub can't be reached, sending says so.
  if (link)
    shown.value = await post('/api/enterprise-contact/attestations/preview', { link }).catch(() => undefined)
}
const ask = () =>
  post(props.link ? '/api/enterprise-contact/attestations/ask' : '/api/attestations', {
    ...form,
    link: props.link,
    enterprise: props.enterprise,
  })
</script>

<template>
  <ActButton
    :label="$t('contacts.attestations.ask')"
    :confirm="$t('contacts.attestations.consent')"
    testid="attest"
    :run="ask"
    @open="preview"
    @done="emit('done')"
  >
    <Field
      v-model="form.bank"
      :label="$t('contacts.attestations.bank')"
      limit="RequestAttestation.bank"
      testid="bank"
    />
    <Field
      v-model="form.purpose"
      :label="$t('contacts.attestations.purpose')"
      limit="RequestAttestation.purpose"
      testid="purpose"
    />
    <NumberField v-model="form.days" :label="$t('contacts.attestations.days')" :min="1" :max="90" />
    <p class="small quiet">{{ $t('contacts.attestations.says') }}</p>
    <AttestedFacts v-if="shown" :facts="shown" />
  </ActButton>
</template>
