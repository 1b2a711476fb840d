<script setup lang="ts">
import { computed } from 'vue'
import ActButton from '@/shared/pages/ActButton.vue'
import { post } from '@/shared/api/http'
import type { AttestationLine } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import AttestedFacts from './AttestedFacts.vue'

/** An attestation for one of its parties: the contact by a link, otherwise an officer. */
const props = defineProps<{ line: AttestationLine; link?: string }>()
const emit = defineEmits<{ done: [] }>()
const { t, date } = useFormat()
const state = computed(() => {
  const { state, missing, revokedBy, until } = props.line
  const parties = missing.length ? missing : revokedBy ? [revokedBy] : []
  const who = parties.map((it) => t(`contacts.attestations.parties.${it}`)).join(' / ')
  return t(`contacts.attestations.states.${state}`, { who, day: date(until) })
})
const end = computed(() =>
  props.line.state === 'valid' ? 'revoke' : props.line.mayConsent ? 'refuse' : 'takeBack',
)
const take = (step: 'consent' | 'revoke') => () =>
  post(
    `/api/${props.link ? 'enterprise-contact/' : ''}attestations/{id}/${step}`,
    { link: props.link },
    { id: props.line.id },
  )
</script>

<template>
  <li class="stack" data-testid="attestation" :data-state="line.state">
    <div>
      <b>{{ line.bank }} · {{ line.purpose }}</b>
      <p class="small quiet">{{ line.enterprise }} · {{ date(line.at) }}</p>
    </div>
    <p><span class="tag" :class="{ pine: line.state === 'valid' }">{{ state }}</span></p>
    <div v-if="line.mayRevoke" class="row">
      <ActButton
        v-if="line.mayConsent"
        :label="t('contacts.attestations.consent')"
        testid="consent"
        :run="take('consent')"
        @done="emit('done')"
      >
        <p>{{ t('contacts.attestations.for', { bank: line.bank, purpose: line.purpose, n: line.days }) }}</p>
        <p class="small quiet">{{ t('contacts.attestations.says') }}</p>
        <AttestedFacts v-if="line.facts" :facts="line.facts" />
      </ActButton>
      <a
        v-if="line.link"
        class="button slim"
        :href="`/attestation#${line.link}`"
        target="_blank"
        rel="noreferrer"
        data-testid="attestation-open"
        >{{ t('contacts.attestations.open') }}</a
      >
      <ActButton
        :label="t(`contacts.attestations.${end}`)"
        testid="revoke"
        :run="take('revoke')"
        @done="emit('done')"
      >
        <p>{{ t(end === 'revoke' ? 'contacts.attestations.revokeAsk' : 'contacts.attestations.dropAsk') }}</p>
      </ActButton>
    </div>
  </li>
</template>
