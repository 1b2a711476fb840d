<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import LinkSheet from '@/member/supervision/selections/LinkSheet.vue'
import { get, post } from '@/shared/api/http'
import type { GivenLink } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { randomId } from '@/shared/live/ids'
import { useNotice } from '@/shared/live/useNotice'
import { useReader } from '@/shared/reading/useReader'
import AttestationRow from './AttestationRow.vue'
import AttestButton from './AttestButton.vue'
import DayField from './DayField.vue'
import { inDays } from './days'
import OpenButton from './OpenButton.vue'

/** An enterprise's contact, and what is done with them. It is there only for those who keep the files. */
const { id } = defineProps<{ id: string }>()
const { t, date } = useFormat()
const { data, load } = useReader(async () => ({
  ...(await get('/api/enterprises/{id}/contact', { id })),
  attestations: await get('/api/attestations', { enterprise: id }),
}))
useNotice(['contact'], load)
const current = computed(() => data.value?.links.find((it) => it.isValid))
const form = reactive({ name: '', lastDay: inDays(364), link: '' })
const given = ref(false)

async function give() {
  await post('/api/enterprises/{id}/contact', form, { id })
  given.value = true
}
const revoke = (contact: string) => () => post('/api/enterprises/{id}/contact/revoke', { contact }, { id })
const stateOf = (it: GivenLink) =>
  t(`contacts.card.${it.isValid ? 'valid' : it.revokedAt ? 'revoked' : 'ended'}`, {
    day: date(it.revokedAt ?? it.until - 1),
  })
</script>

<template>
  <section v-if="data" class="card stack" data-testid="contact-card">
    <h2>{{ t('contacts.card.title') }}</h2>
    <p class="small quiet">{{ t('contacts.card.lead') }}</p>
    <ul v-if="data.links.length" class="list">
      <li v-for="it in data.links" :key="it.id">
        <p>{{ it.name }} <span class="tag" :class="{ pine: it.isValid }">{{ stateOf(it) }}</span></p>
        <p class="small quiet">{{ t('contacts.card.given', { name: it.givenBy, day: date(it.givenAt) }) }}</p>
      </li>
    </ul>
    <div class="row">
      <ActButton
        v-if="current"
        :label="t('contacts.card.revoke')"
        testid="link-revoke"
        :run="revoke(current.id)"
        @done="load"
      >
        <p>{{ t('contacts.card.revokeAsk', { name: current.name }) }}</p>
      </ActButton>
      <ActButton
        v-else-if="data.mayGive"
        :label="t('contacts.card.give')"
        testid="link-give"
        :run="give"
        @open="form.link = randomId()"
        @done="load"
      >
        <Field
          v-model="form.name"
          :label="t('selections.name')"
          limit="GiveContactLink.name"
          testid="contact-name"
        />
        <DayField v-model="form.lastDay" :label="t('contacts.card.lastDay')" :from="0" :to="364" />
      </ActButton>
      <AttestButton v-if="current && data.facts" :enterprise="id" :facts="data.facts" @done="load" />
      <OpenButton v-if="data.maySelect" :enterprise="id" />
    </div>
    <ul v-if="data.attestations.length" class="list">
      <AttestationRow v-for="it in data.attestations" :key="it.id" :line="it" @done="load" />
    </ul>
    <LinkSheet
      v-if="given"
      :path="`/contact#${form.link}`"
      :text="t('selections.link.handOver', { name: form.name })"
      @close="given = false"
    />
  </section>
</template>
