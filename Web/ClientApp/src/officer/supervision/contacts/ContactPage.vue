<script setup lang="ts">
import { computed } from 'vue'
import ActButton from '@/shared/pages/ActButton.vue'
import { usePolled } from '@/shared/reading/usePolled'
import { post } from '@/shared/api/http'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import AttestationRow from './AttestationRow.vue'
import AttestButton from './AttestButton.vue'
import FileButton from './FileButton.vue'
import FilingRow from './FilingRow.vue'
import { useLink } from './useLinked'

/** The one page of an enterprise's contact. Without a session there is no live connection, so it asks twice a second. */
const { t, date } = useFormat()
const link = useLink()
// A hidden page asks nothing, and neither does one whose link has ended.
const rests = (): boolean => document.hidden || refusal.value?.rule === 'link.invalid'
const { data, refusal, load } = usePolled(
  () => post('/api/enterprise-contact', { link: link.value }),
  rests,
  () => link.value,
)
const page = computed(() => (refusal.value?.rule === 'link.invalid' ? undefined : data.value))

const choose = (application: string, yes: boolean) => () =>
  post('/api/enterprise-contact/choice', { link: link.value, application, yes })
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ page?.enterprise ?? t('contacts.card.title') }}</h1>
    <RefusalNote :refusal="refusal" />
    <Loading v-if="!page && !refusal" :rows="6" />
    <template v-if="page">
      <p class="quiet">
        {{ t('contacts.page.lead', { name: page.name, node: page.organisation, day: date(page.until - 1) }) }}
      </p>
      <section v-if="page.candidates.length" class="card stack">
        <h2>{{ page.candidates[0]!.post }}</h2>
        <p class="small quiet">{{ t('contacts.page.candidates') }}</p>
        <ul class="list">
          <li v-for="it in page.candidates" :key="it.application" class="spread" data-testid="shortlisted">
            <b>{{ it.name }}</b>
            <span v-if="it.yes !== undefined" class="tag" :class="{ pine: it.yes }">{{
              t(it.yes ? 'contacts.selections.yes' : 'contacts.selections.no')
            }}</span>
            <div v-else class="row">
              <ActButton
                v-for="word in ['yes', 'no']"
                :key="word"
                :label="t(`contacts.selections.${word}`)"
                :testid="word"
                :run="choose(it.application, word === 'yes')"
                @done="load"
              >
                <p>{{ t('contacts.selections.final', { name: it.name }) }}</p>
              </ActButton>
            </div>
          </li>
        </ul>
      </section>
      <section class="card stack">
        <h2>{{ t('contacts.contracts.title') }}</h2>
        <p class="small quiet">{{ t('contacts.page.contracts') }}</p>
        <div class="row"><FileButton :link="link" @done="load" /></div>
        <ul v-if="page.filings.length" class="list">
          <FilingRow v-for="it in page.filings" :key="it.id" :filing="it" :who="it.named" />
        </ul>
      </section>
      <section class="card stack">
        <h2>{{ t('contacts.attestations.title') }}</h2>
        <p class="small quiet">{{ t('contacts.attestations.lead') }}</p>
        <div class="row"><AttestButton :link="link" @done="load" /></div>
        <ul v-if="page.attestations.length" class="list">
          <AttestationRow v-for="it in page.attestations" :key="it.id" :line="it" :link="link" @done="load" />
        </ul>
      </section>
    </template>
  </div>
</template>
