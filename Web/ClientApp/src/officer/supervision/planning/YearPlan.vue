<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import UnknownHolidays from '@/officer/gatherings/plans/UnknownHolidays.vue'
import WeekdayFields from '@/officer/gatherings/plans/WeekdayFields.vue'
import RecordsNode from '@/officer/supervision/records/RecordsNode.vue'
import { useNode, useQuery, useRecord } from '@/officer/supervision/records/useRecords'
import { get, post } from '@/shared/api/http'
import type { ProposedMeeting, YearProposal } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { fromField, toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import { serverNow } from '@/shared/live/clock'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Pending from '@/shared/pages/Pending.vue'
import PlannedList from './PlannedList.vue'
import ProposedRow, { type Choice } from './ProposedRow.vue'

/** Proposes the meetings that a year's duties need, and plans them in one step. */
const { t, yearMonth } = useFormat()
const node = useNode()
const thisYear = Number(toField(serverNow()).slice(0, 4))
const year = useQuery('year', () => String(thisYear))
const rule = reactive({ week: 2, weekday: 5, combine: true })
const [time, place] = [ref('14:00'), ref('')]
function query() {
  const [hour, minute] = time.value.split(':').map(Number)
  return { id: node.value, year: Number(year.value), ...rule, ...(time.value && { hour, minute }) }
}
const {
  data,
  refusal: unread,
  load,
} = useRecord(
  () => get('/api/nodes/{id}/year-plan', query()),
  () => JSON.stringify(query()),
  () => node.value,
)
/** The form stays while another rule's days are read, so that its fields keep the focus. */
const latest = computed<YearProposal | undefined>((last) => data.value ?? (unread.value ? undefined : last))

/** What was changed by hand outlasts a change of the rule. */
const changes = reactive<Record<string, Partial<Choice>>>({})
const keyOf = (it: ProposedMeeting) => [it.node, it.last, ...it.duties.map((duty) => duty.id)].join(' ')
const rows = computed(() =>
  (data.value?.proposed ?? []).map((meeting) => ({
    key: keyOf(meeting),
    month: toField(meeting.opensAt).slice(0, 7),
    meeting,
    choice: {
      taken: !meeting.refusal,
      topic: meeting.topic,
      start: toField(meeting.opensAt),
      ...changes[keyOf(meeting)],
    },
  })),
)
const taken = computed(() => rows.value.filter((it) => it.choice.taken))

const { busy, refusal, submit, attach } = useForm(async () => {
  const meetings = taken.value.map(({ meeting, choice }) => ({
    node: meeting.node,
    duties: meeting.duties.map((it) => it.id),
    topic: choice.topic,
    opensAt: fromField(choice.start),
  }))
  await post(
    '/api/nodes/{id}/year-plan',
    { year: Number(year.value), place: place.value, meetings },
    { id: node.value },
  )
  await load()
  scrollTo(0, 0)
})
</script>

<template>
  <div class="page narrow stack">
    <header class="spread">
      <div>
        <PageTitle />
        <p class="quiet">{{ latest?.name }}</p>
      </div>
      <select v-model="year" class="input" :aria-label="t('planning.year')" data-testid="plan-year">
        <option v-for="it in new Set([`${thisYear}`, `${thisYear + 1}`, year])" :key="it">{{ it }}</option>
      </select>
    </header>
    <RecordsNode />
    <template v-if="latest?.year === Number(year)">
      <p role="status" data-testid="plan-count">
        {{
          t(latest.proposed.length ? 'planning.count' : 'planning.complete', {
            year,
            planned: latest.plan.meetings.length,
            n: latest.proposed.length,
          })
        }}
      </p>
      <UnknownHolidays v-if="!latest.plan.holidaysKnown" :years="[latest.year]" />
      <form v-if="latest.proposed.length" :ref="attach" class="stack" @submit.prevent="submit">
        <section class="card stack">
          <div class="rule">
            <WeekdayFields v-model:week="rule.week" v-model:weekday="rule.weekday" />
            <Field v-model="time" :label="t('plans.move.time')" type="time" testid="plan-time" />
            <Field
              v-model="place"
              :label="t('planning.place')"
              limit="AcceptYearPlan.place"
              optional
              testid="plan-place"
            />
          </div>
          <label class="row tick"
            ><input v-model="rule.combine" type="checkbox" />{{ t('planning.combine') }}</label
          >
          <p class="small quiet">{{ t('planning.how') }}</p>
        </section>
        <section v-for="month in new Set(rows.map((it) => it.month))" :key="month" class="card">
          <h2>{{ yearMonth(month) }}</h2>
          <ul class="list">
            <ProposedRow
              v-for="it in rows.filter((row) => row.month === month)"
              :key="it.key"
              :meeting="it.meeting"
              :choice="it.choice"
              :is-of-group="it.meeting.node !== node"
              :holidays="latest.holidays"
              @edit="changes[it.key] = { ...changes[it.key], ...$event }"
            />
          </ul>
        </section>
        <template v-if="data">
          <p class="small quiet">{{ t('planning.then') }}</p>
          <RefusalNote :refusal="refusal ?? unread" />
          <button class="button primary" :aria-busy="busy" data-testid="plan-accept">
            {{ t('planning.accept', { n: taken.length }) }}
          </button>
        </template>
      </form>
    </template>
    <Pending v-if="!data" :refusal="unread" @retry="load" />
    <PlannedList v-else-if="data.plan.meetings.length" :node="node" :proposal="data" @changed="load" />
  </div>
</template>

<style scoped>
header select {
  width: auto;
}
.rule {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(8.5rem, 100%), 1fr));
  gap: 12px;
}
.tick {
  flex-wrap: nowrap;
  min-height: 2.75rem;
}
</style>
