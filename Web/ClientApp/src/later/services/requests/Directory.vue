<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useRoute } from 'vue-router'
import { readConsultation } from '@/shared/api/consultations'
import { get } from '@/shared/api/http'
import type { AgencyView, OfferedService } from '@/shared/api/schema'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useReader } from '@/shared/reading/useReader'
import Contacts from './Contacts.vue'
import CounterSlip from './CounterSlip.vue'
import RequestSheet, { type Question } from './RequestSheet.vue'

/** 办事: what can be asked for. With `?counter` an officer files for a visitor, and with `?question=` a question goes on here. */
const { t } = useFormat()
const { query } = useRoute()
const question = shallowRef<Question>()
const { data, refusal, load } = useReader(async () => {
  if (typeof query.question === 'string') {
    const { consultation, entries } = await readConsultation(query.question)
    const text = entries.find((it) => it.by === consultation.member && it.text)?.text ?? ''
    question.value = { id: consultation.id, subject: consultation.subject, text }
  }
  return get('/api/agencies')
})
const atCounter = computed(() => 'counter' in query && !!data.value?.keeps.length)
const word = ref('')
const agencies = computed(() => {
  const has = (name: string) => name.toLowerCase().includes(word.value.trim().toLowerCase())
  return (data.value?.agencies ?? [])
    .filter((it) => it.kind !== 'unit' || (it.units.length && !atCounter.value))
    .map((it) => (has(it.name) ? it : { ...it, services: it.services.filter((one) => has(one.name)) }))
    .filter((it) => it.services.length || has(it.name))
})
const chosen = shallowRef<{ agency?: AgencyView; service?: OfferedService }>()
const code = ref<string>()

function handOver(made: string) {
  chosen.value = undefined
  code.value = made
}
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ t(atCounter ? 'requests.counter.title' : 'requests.title') }}</h1>
    <p class="quiet">
      {{
        question
          ? t('requests.fromQuestion', { subject: question.subject })
          : t(atCounter ? 'requests.counter.lead' : 'requests.lead')
      }}
    </p>
    <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!data" :rows="6" />
    <template v-else>
      <input
        v-if="data.agencies.length"
        v-model="word"
        class="input"
        type="search"
        :placeholder="t('requests.search')"
        :aria-label="t('requests.search')"
      />
      <StateBlock v-if="!agencies.length" class="card" :text="t('requests.none')" />
      <section v-for="agency in agencies" :key="agency.id" class="card" data-testid="agency">
        <h2>
          {{ agency.name }}
          <span v-if="agency.kind !== 'agency'" class="tag">{{ t(`requests.kinds.${agency.kind}`) }}</span>
        </h2>
        <Contacts :contacts="agency.contacts" />
        <button
          v-for="service in agency.services"
          :key="service.id"
          type="button"
          class="service"
          data-testid="service"
          @click="chosen = { agency, service }"
        >
          <b>{{ service.name }}</b>
          <span class="small quiet">{{ t('requests.usual', { n: service.usualDays }) }}</span>
          <span v-if="service.askedBy" class="tag" data-testid="service-pooled">{{
            t('requests.askedBy', { n: service.askedBy > 99 ? '99+' : service.askedBy })
          }}</span>
        </button>
      </section>
      <button type="button" class="button" data-testid="service-other" @click="chosen = {}">
        {{ t('requests.other') }}
      </button>
      <RouterLink v-if="data.keeps.length" to="/org/agencies" class="link">{{
        t('requests.keep')
      }}</RouterLink>
      <RequestSheet
        v-if="chosen"
        v-bind="chosen"
        :agencies="data.agencies"
        :question="question"
        :at-counter="atCounter"
        @filed="handOver"
        @close="chosen = undefined"
      />
      <CounterSlip v-if="code" :code="code" @close="code = undefined" />
    </template>
  </div>
</template>

<style scoped>
.service {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: 4px 12px;
  width: 100%;
  min-height: 2.75rem;
  margin-top: 8px;
  padding: 8px 12px;
  border-radius: var(--r-s);
  background: var(--paper);
  text-align: start;
  overflow-wrap: anywhere;
}
.service:hover {
  background: var(--sunken);
}
</style>
