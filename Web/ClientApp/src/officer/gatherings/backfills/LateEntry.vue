<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { Fields } from '@/member/gatherings/record/fields'
import RecordAttendance from '@/member/gatherings/record/RecordAttendance.vue'
import RecordSheet from '@/member/gatherings/record/RecordSheet.vue'
import { readOffer } from '@/officer/gatherings/summon/usualAgenda'
import NodePicker from '@/officer/organisation/offices/NodePicker.vue'
import { get, post } from '@/shared/api/http'
import { RefusedError } from '@/shared/api/refusal'
import type { KindOffer } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { fromField, toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import { useNow } from '@/shared/live/clock'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Pending from '@/shared/pages/Pending.vue'
import { keepFields } from '@/shared/pages/useKeptText'
import { useReader } from '@/shared/reading/useReader'
import ForYearChoice from '@/member/gatherings/minutes/ForYearChoice.vue'
import { DEBRIEF, isYearly, useForYear, yearlyTopic } from '@/member/gatherings/minutes/forYear'
import { entryOf } from './entry'
import { useHost } from './useHost'

/** The record of a meeting that was held without the hub. Once saved, it goes on as any other. */
const LIVE_ONLY = ['flash', 'jointActivity']
const RECENT_DAYS = 7
const DAY_MS = 86_400_000
/** A stored meeting needs a length. Its record says that this one is not known. */
const STAND_IN_MINUTES = 60
const { t, term, date, clock, yearMonth } = useFormat()
const [{ query }, router, now] = [useRoute(), useRouter(), useNow()]
const { desk, nodes, node } = useHost()
const kind = ref<KindOffer>()
const [topic, decisions, length, written] = [ref(''), ref(''), ref(''), ref('[]')]
const minutes = computed<number | ''>({
  get: () => Number(length.value) || '',
  set: (it) => (length.value = `${it}`),
})
const type = ref(String(query.type ?? ''))
const start = ref('')
/** A link from the year's page knows in which month a meeting is missing, but neither its day nor its time. */
const month = /^\d{4}-\d\d$/.exec(String(query.month))?.[0]
/** The agenda that was filled in unasked, which may have been another organisation's. */
const offered = ref('')
const forget = keepFields('late-entry', { type, topic, start, length, decisions, written, offered })
topic.value ||= yearlyTopic(query)
const texts = reactive(new Map<string, string>(JSON.parse(written.value) as [string, string][]))
const sheet: Fields = {
  keys: () => [...texts.keys()],
  textOf: (key) => texts.get(key) ?? (key.startsWith('mark/') ? 'Present' : ''),
  type: (key, text) => void texts.set(key, text),
}
const offer = useReader(async () => (node.value ? (await readOffer(node.value, true)).kinds : []), {
  key: () => node.value,
})
// The people expected are those of that day.
const preview = useReader(
  async () => {
    if (!kind.value) return []
    const heldAt = start.value ? fromField(start.value) : undefined
    const asked = { id: node.value, type: kind.value.type, subtree: true, heldAt, backfill: true }
    return (await get('/api/nodes/{id}/meeting-preview', asked)).names
  },
  { key: () => [node.value, kind.value?.type] },
)
// The committee may have been larger on that day.
const mayHaveMet = (it: KindOffer) => !it.refusal || it.refusal.rule === 'kind.small-committee'
const kinds = computed(
  () => offer.data.value?.filter((it) => mayHaveMet(it) && !LIVE_ONLY.includes(it.type)) ?? [],
)
const isBackfill = computed(
  () => !!start.value && start.value.slice(0, 10) < toField(now.value - RECENT_DAYS * DAY_MS).slice(0, 10),
)
const time = computed(() => {
  const from = fromField(start.value)
  if (!from) return '—'
  if (!minutes.value) return `${date(from)} ${clock(from)}`
  return `${date(from)} ${t('minutes.from', { from: clock(from), to: clock(from + minutes.value * 60_000) })}`
})
const withDebrief = ref('debrief' in query)
const takesDebrief = computed(
  () => !!kind.value && isYearly(kind.value.type, [DEBRIEF]) && kind.value.type !== 'democraticLife',
)
const entry = computed(() => {
  const typed = entryOf(sheet, topic.value)
  const lacksItem =
    takesDebrief.value && withDebrief.value && !typed.agenda.some((it) => it.title.includes('述职'))
  return lacksItem ? { ...typed, agenda: [...typed.agenda, { title: DEBRIEF }] } : typed
})
const heldOn = computed(() => start.value || toField(now.value))
const forYear = useForYear(() => heldOn.value, Number(query.forYear))
const yearly = computed(
  () => !!kind.value && isYearly(kind.value.type, [topic.value, ...entry.value.agenda.map((it) => it.title)]),
)
const marked = (mark: string) =>
  (preview.data.value ?? []).map((it) => it.member).filter((it) => sheet.textOf(`mark/${it}`) === mark)

/** The kind's usual agenda, unless something was written into the items. */
function offerAgenda(next?: KindOffer, before?: KindOffer) {
  const keys = sheet.keys().filter((key) => /^(title|text|speaker|speech)\//.test(key))
  const usual = [before, ...kinds.value].flatMap((it) => it?.agenda.map((item) => item.title) ?? [])
  usual.push(...offered.value.split('\n'))
  if (!keys.every((key) => !texts.get(key) || usual.includes(texts.get(key)!))) return
  for (const key of keys) texts.delete(key)
  next?.agenda.forEach((item, index) => texts.set(`title/${index + 1}`, item.title))
  offered.value = next?.agenda.map((it) => it.title).join('\n') ?? ''
}

watch(texts, () => (written.value = JSON.stringify([...texts])))
watch(kinds, (all) => (kind.value = all.find((it) => it.type === (kind.value?.type ?? type.value)) ?? all[0]))
watch(kind, (next, before) => {
  offerAgenda(next, before)
  void preview.load()
})

const { busy, refusal, submit, attach } = useForm(async () => {
  await preview.load()
  if (preview.failure.value) throw new RefusedError(preview.failure.value, 0)
  const { meeting, batch } = await post(
    '/api/nodes/{id}/backfills',
    {
      ...entry.value,
      forYear: yearly.value ? forYear.value : undefined,
      type: kind.value!.type,
      topic: topic.value,
      heldAt: fromField(start.value),
      minutes: minutes.value || STAND_IN_MINUTES,
      noEnd: !minutes.value,
      present: marked('Present'),
      excused: marked('Excused'),
      decisions: decisions.value.split('\n').filter((it) => it.trim()),
    },
    { id: node.value },
  )
  forget()
  await router.push(meeting ? `/minutes/${meeting}` : `/org/backfills/${batch}`)
})
</script>

<template>
  <form :ref="attach" class="page stack" @submit.prevent="submit">
    <PageTitle />
    <p class="quiet">
      {{ t('backfills.one.how') }}
      <RouterLink class="link" :to="{ path: '/org/backfills', query: { node } }" data-testid="late-table">{{
        t('backfills.one.many')
      }}</RouterLink>
    </p>
    <Pending v-if="!nodes" :refusal="desk.refusal.value" @retry="desk.load" />
    <template v-else>
      <NodePicker v-model="node" :nodes="nodes" />
      <article class="card stack">
        <Field v-model="kind" :label="t('backfills.one.kind')" testid="late-kind" @change="type = kind!.type">
          <option v-for="it in kinds" :key="it.type" :value="it">{{ term('type', it.type) }}</option>
        </Field>
        <Field
          v-model="topic"
          :label="t('backfills.one.topic')"
          limit="EnterLate.topic"
          testid="late-topic"
        />
        <Field
          v-model="start"
          :label="t('backfills.one.start')"
          type="datetime-local"
          :hint="month && t('backfills.one.missingFrom', { month: yearMonth(month) })"
          testid="late-start"
          @change="preview.load()"
        />
        <Field
          v-model="minutes"
          :label="t('backfills.one.minutes')"
          :hint="isBackfill ? t('backfills.one.noLength') : undefined"
          type="number"
          min="5"
          :max="kind?.type === 'themeDay' ? 1440 : 240"
          :optional="isBackfill"
          testid="late-minutes"
        />
        <label v-if="takesDebrief" class="row tick"
          ><input v-model="withDebrief" type="checkbox" data-testid="late-debrief" />{{
            t('backfills.one.debrief')
          }}</label
        >
        <ForYearChoice v-if="yearly" v-model="forYear" :day="heldOn" />
        <RecordSheet :fields="sheet">
          <template #time>{{ time }}</template>
          <template #attendance
            ><RecordAttendance :fields="sheet" :people="[...(preview.data.value ?? [])]"
          /></template>
          <Field
            v-model="decisions"
            :label="t('backfills.one.decisions')"
            limit="EnterLate.decisions"
            optional
            :rows="2"
          />
        </RecordSheet>
      </article>
      <p class="small quiet">{{ t(isBackfill ? 'backfills.one.old' : 'backfills.one.recent') }}</p>
      <RefusalNote :refusal="refusal ?? offer.refusal.value ?? preview.refusal.value" />
      <button class="button primary" :aria-busy="busy" data-testid="late-save">
        {{ t('backfills.one.save') }}
      </button>
    </template>
  </form>
</template>

<style scoped>
.page {
  max-width: 880px;
}
.tick {
  min-height: 2.75rem;
}
</style>
