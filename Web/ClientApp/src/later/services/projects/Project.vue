<script setup lang="ts">
import { computed, ref } from 'vue'
import { useCommands } from '@/shared/forms/useCommand'
import Pending from '@/shared/pages/Pending.vue'
import { get, post } from '@/shared/api/http'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import AmendButton from '@/shared/pages/AmendButton.vue'
import AmendmentList from '@/shared/pages/AmendmentList.vue'
import ReasonSheet, { type Reasoned } from '../ReasonSheet.vue'
import { useReader } from '@/shared/reading/useReader'
import Roster from '../Roster.vue'
import { useOpenPage } from '../useOpenPage'
import CorrectProject from './CorrectProject.vue'
import ProjectLog from './ProjectLog.vue'
import ProjectTag from './ProjectTag.vue'
import ReportSheet from './ReportSheet.vue'

const props = defineProps<{ id: string }>()
const { t, date } = useFormat()
const at = () => ({ id: props.id })
const { data, refusal, load } = useReader(() => get('/api/projects/{id}', at()), { key: () => props.id })
const { act, fault } = useCommands(load)
useOpenPage(['project'], load, () => props.id)
const [reporting, step] = [ref(false), ref<Reasoned>()]
const isHeld = computed(() => ['running', 'asked', 'overdue'].includes(data.value?.brief.state ?? ''))
const next = computed(() => {
  const { brief, dueAt, step: day } = data.value!
  if (brief.state === 'free') return t(brief.isLong ? 'projects.longRule' : 'projects.rule')
  if (brief.state === 'overdue') return t('projects.overdue', { day: date(day!) })
  if (!dueAt) return ''
  // A limit that ends at midnight is over with the day before.
  if (brief.state === 'asked')
    return t(day ? 'projects.askedLong' : 'projects.asked', { day: date(dueAt - 1) })
  return t('projects.next', { day: date(day ?? dueAt - 1) })
})

const claim = (unit: string) => act(() => post('/api/projects/{id}/claim', { unit }, at()))
const join = (joins: boolean) => act(() => post('/api/projects/{id}/join', { joins }, at()))
function end(way: 'return' | 'withdraw') {
  step.value = {
    title: t(`projects.${way}`),
    hint: t('projects.reasonShown'),
    send: (reason) => post(`/api/projects/{id}/${way}`, { reason }, at()),
  }
}
function decide(free: boolean) {
  step.value = {
    title: t(free ? 'projects.free' : 'projects.keep'),
    hint: t('projects.reasonShown'),
    send: (reason) => post('/api/projects/{id}/decide', { free, reason }, at()),
  }
}
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <Pending v-if="!data" :refusal="refusal" @retry="load" />
      <template v-else>
        <h1>{{ data.brief.title }}</h1>
        <p class="row quiet"><ProjectTag :project="data.brief" /> {{ data.brief.nodeName }}</p>
        <p class="about">{{ data.about }}</p>
        <section v-if="data.brief.state !== 'withdrawn'" class="card main stack">
          <h2 aria-live="polite" data-testid="project-unit">
            {{
              data.brief.unitName
                ? t('projects.heldBy', { name: data.brief.unitName })
                : t('projects.unclaimed')
            }}
          </h2>
          <p v-if="next" class="small quiet">{{ next }}</p>
          <button
            v-for="(it, nth) in data.may.units"
            :key="it.id"
            type="button"
            class="button"
            :class="{ primary: !nth }"
            data-testid="project-claim"
            @click="claim(it.id)"
          >
            {{ t('projects.claimAs', { name: it.name }) }}
          </button>
          <p v-if="data.brief.isOurs" class="row">
            <button
              type="button"
              class="button primary"
              data-testid="project-report"
              @click="reporting = true"
            >
              {{ t('projects.report') }}
            </button>
            <button type="button" class="button" data-testid="project-return" @click="end('return')">
              {{ t('projects.return') }}
            </button>
          </p>
          <p v-if="data.may.decides" class="row">
            <button type="button" class="button" @click="decide(false)">{{ t('projects.keep') }}</button>
            <button type="button" class="button" @click="decide(true)">{{ t('projects.free') }}</button>
          </p>
        </section>
        <RefusalNote :refusal="fault" />
        <ProjectLog v-if="data.entries.length" :id="id" :entries="data.entries" />
        <AmendmentList :lines="data.amendments" />
      </template>
    </div>
    <div v-if="data" class="stack">
      <section v-if="data.places" class="card stack">
        <h2>{{ t('activity.taken', { n: data.taken, of: data.places }) }}</h2>
        <p v-if="data.joined" class="spread">
          <b>{{ t('activity.placed') }}</b>
          <button type="button" class="button slim" @click="join(false)">{{ t('activity.leave') }}</button>
        </p>
        <p v-else-if="isHeld && data.taken < data.places">
          <button type="button" class="button slim" data-testid="project-join" @click="join(true)">
            {{ t('activity.join') }}
          </button>
        </p>
        <p class="small quiet">{{ t('activity.nameShown') }}</p>
      </section>
      <dl v-if="data.sites || data.partners" class="card stack">
        <div v-for="it in (['sites', 'partners'] as const).filter((it) => data![it])" :key="it">
          <dt class="small quiet">{{ t(`projects.fields.${it}`) }}</dt>
          <dd>{{ data[it] }}</dd>
        </div>
      </dl>
      <section v-if="data.steps.length" class="card stack">
        <h2>{{ t('projects.steps') }}</h2>
        <ul class="list">
          <li v-for="it in data.steps" :key="it.day" class="spread">
            <span>{{ it.title }}<br /><span class="small quiet">{{ date(it.day) }}</span></span>
            <span v-if="it.reported" class="tag pine">{{ t('projects.reported') }}</span>
          </li>
        </ul>
      </section>
      <Roster
        v-if="data.brief.isOurs && data.places"
        :subject="id"
        :title="data.brief.title"
        :figures="`${data.taken}`"
        :read="() => get('/api/projects/{id}/roster', at())"
      />
      <div v-if="data.may.corrects || data.may.reopens" class="row">
        <CorrectProject v-if="data.may.corrects" :project="data" @done="load" />
        <AmendButton
          v-if="data.may.reopens"
          kind="projectReopened"
          :run="(asked) => post('/api/projects/{id}/reopen', asked, at())"
          @done="load"
        />
      </div>
      <p v-if="data.may.withdraws">
        <button type="button" class="button slim" @click="end('withdraw')">
          {{ t('projects.withdraw') }}
        </button>
      </p>
      <ReportSheet
        v-if="reporting"
        :id="id"
        :step="data.brief.state === 'running' ? data.step : undefined"
        :reload="load"
        @close="reporting = false"
      />
      <ReasonSheet v-if="step" :step="step" :reload="load" @close="step = undefined" />
    </div>
  </div>
</template>

<style scoped>
.about {
  white-space: pre-line;
}
</style>
