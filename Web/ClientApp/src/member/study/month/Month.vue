<script setup lang="ts">
import { computed, ref } from 'vue'
import { fileCorrection, readCorrections } from '@/member/registry/data/api'
import LessonsCard from '@/member/study/lessons/LessonsCard.vue'
import MyTraining from '@/member/study/training/MyTraining.vue'
import { get } from '@/shared/api/http'
import type { MonthFigure, MonthLine } from '@/shared/api/schema'
import Icon from '@/shared/components/Icon.vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { talkPath } from '@/shared/live/ids'
import { useNotice } from '@/shared/live/useNotice'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'
import MistakesCard from './MistakesCard.vue'
import { monthsBack } from './months'

/** What is filed about the member each month. A figure opens to what stands behind it, and can be disputed with one tap. */
const { t, date, day, dayOnly, yearMonth } = useFormat()
const months = monthsBack(Date.now())
const month = ref<string>()
const shown = ref<MonthFigure>()

const { data, refusal, load } = useReader(
  () => Promise.all([get('/api/me/month', { month: month.value }), readCorrections()]),
  { key: () => month.value },
)
const line = computed(() => data.value?.[0])
const disputes = computed(() => data.value?.[1].corrections ?? [])
const { data: events, refusal: noEvents } = useReader(
  async () =>
    (await get('/api/me/month/{figure}', { figure: shown.value!, month: line.value!.month })).events,
  { key: () => [shown.value, line.value?.month], when: () => shown.value && line.value },
)

function open(figure: MonthFigure) {
  shown.value = shown.value === figure ? undefined : figure
  dispute.refusal.value = undefined
}
useNotice(['correction'], load)

const about = (figure: string) => `${line.value!.month}/${figure}`
/** The number as it stood when it was disputed. */
const disputedCount = (figure: string) =>
  disputes.value.find((it) => it.state === 'open' && it.about.toLowerCase() === about(figure))?.was
/** The last word on the figure that is open: what was asked one level up comes after what was asked first. */
const asked = computed(() =>
  disputes.value
    .filter((it) => it.state !== 'withdrawn' && it.about.toLowerCase() === about(shown.value ?? ''))
    .sort((one, other) => other.level - one.level || other.filedAt - one.filedAt)
    .at(0),
)
const late = computed(() => asked.value?.state === 'open' && asked.value.dueAt <= Date.now())
const may = computed(
  () => !asked.value || (!asked.value.level && (late.value || asked.value.state !== 'open')),
)
const dispute = useCommand(async () => {
  await fileCorrection({ field: 'figure', about: about(shown.value!) })
  await load()
})
const state = computed(() => {
  const it = line.value!
  return it.filed
    ? t('month.filed')
    : t(it.freezesAt - Date.now() < 86_400_000 ? 'month.preview' : 'month.running', {
        t: date(it.freezesAt),
      })
})
const session = useSession()
const OF_STUDY: MonthFigure[] = ['columns', 'items', 'reflections', 'articles', 'lessons']
/** What was filed while study was on stays open to dispute. */
const isKept = (it: MonthLine['figures'][number]) =>
  session.has('study') || it.count !== 0 || !OF_STUDY.includes(it.figure)
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <PageTitle />
      <StateBlock v-if="refusal && !line" :refusal="refusal" retry @retry="load" />
      <Loading v-else-if="!line" :rows="8" />
      <section v-else class="card stack">
        <Field
          :model-value="line.month"
          :label="t('month.month')"
          optional
          testid="month"
          @update:model-value="((month = $event!), (shown = undefined))"
        >
          <option v-for="it in months" :key="it" :value="it">{{ yearMonth(it) }}</option>
        </Field>
        <RefusalNote :refusal="refusal" />
        <p v-if="!line.figures.length" class="quiet">{{ t('month.none') }}</p>
        <template v-else>
          <p class="small quiet" data-testid="month-state">{{ state }}</p>
          <ul class="list figure-list">
            <li v-for="it in line.figures.filter(isKept)" :key="it.figure">
              <button
                type="button"
                class="figure-row"
                :aria-expanded="shown === it.figure"
                :data-testid="`month-${it.figure}`"
                @click="open(it.figure)"
              >
                <span>{{ t(`month.figures.${it.figure}`) }}</span>
                <b v-if="it.count !== undefined" class="figure">{{ it.count }}</b>
                <template v-else>
                  <span class="tag">{{ t('month.checking') }}</span>
                  <b class="figure">{{ disputedCount(it.figure) }}</b>
                </template>
                <Icon name="chevron" />
              </button>
              <div v-if="shown === it.figure" class="behind stack">
                <p v-if="it.figure === 'columns' || it.figure === 'items'" class="small quiet">
                  {{ t(`month.hints.${it.figure}`) }}
                </p>
                <Loading v-if="!events && !noEvents" :rows="2" />
                <p v-else-if="events && !events.length" class="quiet">{{ t('month.events') }}</p>
                <ul v-else-if="events" class="events" data-testid="month-events">
                  <li v-for="(event, at) in events" :key="at">
                    <span class="small quiet">{{ day(Date.parse(event.day)) }}</span>
                    <RouterLink
                      v-if="event.title && (event.item || event.gathering)"
                      class="link"
                      :to="talkPath(event.item ?? event.gathering!)"
                      >{{ event.title }}</RouterLink
                    >
                    <span v-else-if="event.title">{{ event.title }}</span>
                    <span v-else-if="event.column">{{ t(`study.columns.${event.column}`) }}</span>
                  </li>
                </ul>
                <p v-if="asked" class="answer small" data-testid="month-asked">
                  {{
                    asked.state === 'open'
                      ? late
                        ? t('month.late')
                        : t('month.open', { t: date(asked.dueAt) })
                      : t(`month.${asked.state}`, { n: asked.wanted })
                  }}
                  <template v-if="asked.answer"><br />{{ asked.answer }}</template>
                </p>
                <button
                  v-if="may"
                  type="button"
                  class="button slim"
                  :aria-busy="dispute.busy.value"
                  data-testid="month-wrong"
                  @click="dispute.submit"
                >
                  {{ t(asked ? 'month.up' : 'month.wrong') }}
                </button>
                <RefusalNote :refusal="dispute.refusal.value ?? noEvents" />
              </div>
            </li>
          </ul>
        </template>
      </section>
      <MyTraining v-if="session.has('study') && line" />
      <LessonsCard v-if="session.has('study') && line" own />
      <MistakesCard v-if="session.has('study') && line" />
    </div>
    <div v-if="line?.figures.length" class="stack">
      <section class="card stack">
        <h2>{{ t('month.places') }}</h2>
        <ul class="list">
          <li v-for="it in line.periods" :key="it.since">
            <p>{{ it.node }}</p>
            <p v-if="line.periods.length > 1" class="small quiet">
              {{
                t('month.span', { from: dayOnly(Date.parse(it.since)), to: dayOnly(Date.parse(it.until)) })
              }}
            </p>
          </li>
        </ul>
        <p class="small quiet">{{ t(session.has('study') ? 'month.private' : 'month.privatePlain') }}</p>
      </section>
      <section v-for="it in line.later" :key="it.month" class="card stack" data-testid="month-later">
        <h2>{{ t('month.later', { month: yearMonth(it.month) }) }}</h2>
        <p v-for="one in it.figures" :key="one.figure">
          {{
            t('month.change', {
              figure: t(`month.figures.${one.figure}`),
              n: `${one.count! > 0 ? '+' : ''}${one.count}`,
            })
          }}
        </p>
      </section>
    </div>
  </div>
</template>

<style scoped>
.figure-list > li {
  padding: 0;
}
.figure-row > :first-child {
  flex: 1;
}
.figure-row[aria-expanded='true'] > svg {
  transform: rotate(90deg);
}
.figure-row {
  display: flex;
  align-items: center;
  gap: 12px;
  width: 100%;
  min-height: 44px;
  padding: 8px 0;
  border: 0;
  background: none;
  color: inherit;
  font: inherit;
  text-align: left;
  cursor: pointer;
}
.behind {
  padding-bottom: 12px;
  gap: 10px;
}
.behind .button {
  justify-self: start;
}
.events {
  display: grid;
  gap: 6px;
  max-height: 20rem;
  overflow-y: auto;
}
.events li {
  display: grid;
  grid-template-columns: 7em minmax(0, 1fr);
  gap: 8px;
  align-items: baseline;
}
.answer {
  padding: 8px 12px;
  border-radius: var(--r-m);
  background: var(--sunken);
  overflow-wrap: anywhere;
}
</style>
