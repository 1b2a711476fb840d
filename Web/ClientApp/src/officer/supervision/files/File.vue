<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import AuditLine from '@/officer/supervision/assessment/AuditLine.vue'
import { factsOf, useView } from '@/officer/supervision/assessment/pages'
import Reading from '@/officer/supervision/assessment/Reading.vue'
import { get } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import Figure from '@/shared/pages/Figure.vue'
import { nameOf } from '@/shared/pages/people'
import DebriefCard from './DebriefCard.vue'
import FilePart from './FilePart.vue'
import GoalsCard from './GoalsCard.vue'
import TermLine from './TermLine.vue'

/** One year of a secretary's or instructor's file. */
const props = defineProps<{ id: string }>()
const { t, date, term, dayClock } = useFormat()
const [route, router] = [useRoute(), useRouter()]
const year = computed(() => Number(route.query.year) || undefined)
const { data, refusal, load } = useView(
  () => get('/api/secretary-files/{id}', { id: props.id, year: year.value }),
  { key: () => [year.value, props.id] },
)
const led = computed(() => data.value?.terms.findLast((it) => it.role === 'secretary')?.node ?? '')
const GRADES = ['excellent', 'qualified', 'basically', 'unqualified']
const choose = (event: Event) =>
  router.replace({ query: { year: (event.target as HTMLSelectElement).value } })
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ data ? t('files.of', { name: nameOf(data) }) : t('assessment.tabs.files') }}</h1>
    <Reading :refusal="refusal" :has="!!data" @retry="load" />
    <template v-if="data">
      <p class="small quiet">{{ t('files.rule', { at: dayClock(data.asOf) }) }}</p>
      <select
        class="input"
        :value="data.year"
        :aria-label="t('files.year')"
        data-testid="file-year"
        @change="choose"
      >
        <option v-for="it in data.years" :key="it" :value="it">{{ it }}</option>
      </select>
      <DebriefCard v-if="data.isSecretary" :file="data" @changed="load" />
      <GoalsCard :file="data" @changed="load" />
      <FilePart :file="data" figure="terms" @changed="load">
        <TermLine v-for="it in data.terms" :key="`${it.node}${it.since}`" :held="it" />
      </FilePart>
      <template v-if="data.isSecretary">
        <FilePart :file="data" figure="duties" @changed="load">
          <Figure :ratio="data.duties" :as-of="data.asOf" :to="factsOf('duties', led, data.year)" />
        </FilePart>
        <FilePart :file="data" figure="gatherings" :count="data.gatherings.length" @changed="load">
          <details v-if="data.gatherings.length" class="fold">
            <summary>{{ t('files.facts') }}</summary>
            <ul class="list">
              <li v-for="it in data.gatherings" :key="it.id">
                <RouterLink class="link" :to="`/minutes/${it.id}`">{{ it.topic }}</RouterLink>
                <p class="small quiet">{{ term('type', it.type) }} · {{ date(it.day) }}</p>
              </li>
            </ul>
          </details>
        </FilePart>
        <section class="card stack" data-testid="file-hours">
          <h2>{{ t('files.hours') }}</h2>
          <p>
            {{
              data.hoursTarget ? t('files.hoursOf', { n: data.hours, target: data.hoursTarget }) : data.hours
            }}
          </p>
          <RouterLink
            class="link small"
            :to="data.isOwn ? '/study/training' : `/org/year/${led}?year=${data.year}`"
            >{{ t(data.isOwn ? 'files.ownHours' : 'files.facts') }}</RouterLink
          >
        </section>
        <FilePart :file="data" figure="audits" :count="data.audits.length" @changed="load">
          <ul v-if="data.audits.length" class="list">
            <AuditLine v-for="it in data.audits" :key="it.id" :audit="it" />
          </ul>
        </FilePart>
        <FilePart :file="data" figure="ratings" @changed="load">
          <p v-for="it in data.ratings" :key="it.nodeName">
            {{
              GRADES.map((grade, nth) => `${t(`files.grade.${grade}`)} ${it.counts[nth]}/${it.ballots}`).join(
                ' · ',
              )
            }}
          </p>
          <p v-if="!data.ratings.length" class="small quiet">{{ t('files.fewBallots') }}</p>
        </FilePart>
      </template>
      <FilePart :file="data" figure="visits" :count="data.visits.length" @changed="load">
        <details v-if="data.visits.length" class="fold">
          <summary>{{ t('files.facts') }}</summary>
          <ul class="list small">
            <li v-for="it in data.visits" :key="`${it.day}${it.enterprise}`">
              {{ it.enterprise }} · {{ date(it.day) }}
            </li>
          </ul>
        </details>
      </FilePart>
    </template>
  </div>
</template>
