<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { get, post } from '@/shared/api/http'
import type { DeskItemView, StudyColumn } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { studyId } from '@/shared/live/ids'
import { useNotice } from '@/shared/live/useNotice'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { COLUMNS, publishes } from '@/member/study/columns'
import ActButton from '@/shared/pages/ActButton.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'
import StudioButtons from './StudioButtons.vue'

/** A node's week: what stands in which column on which day, and how far it has got. */
const DAY_MS = 86_400_000
const ZONE_MS = 8 * 3_600_000
const ROWS: StudyColumn[] = [...COLUMNS, 'news']
const { t, day, clock } = useFormat()
const route = useRoute()
const router = useRouter()
const session = useSession()
const nodes = computed(() => publishes(session.me?.offices ?? []))
const node = ref(String(route.query.node ?? nodes.value[0]?.node ?? ''))
const week = ref(typeof route.query.week === 'string' ? route.query.week : undefined)
const isBelow = computed(() => !!node.value && nodes.value.every((it) => it.node !== node.value))

const {
  data: view,
  refusal,
  load,
} = useReader(
  async () => (node.value ? get('/api/nodes/{id}/study', { id: node.value, week: week.value }) : undefined),
  { key: () => [node.value, week.value] },
)
watch(
  [node, week],
  () => {
    void router.replace({ query: { node: node.value, week: week.value } })
  },
  { immediate: true },
)
useNotice(['study'], () => void load())

const iso = (at: number) => new Date(at).toISOString().slice(0, 10)
const monday = computed(() => Date.parse(view.value?.monday ?? ''))
const days = computed(() => Array.from({ length: 7 }, (_, at) => iso(monday.value + at * DAY_MS)))
const go = (weeks: number) => (week.value = iso(monday.value + weeks * 7 * DAY_MS))
const dayOf = (it: DeskItemView) => (it.at ? iso(it.at + ZONE_MS) : '')
const itemsOf = (column: StudyColumn, on: string) =>
  view.value?.items.filter((it) => it.column === column && dayOf(it) === on) ?? []
const takenOver = computed(() => (view.value?.mayWrite ? view.value.items.filter((it) => it.from) : []))
const undated = computed(() => view.value?.items.filter((it) => !it.at) ?? [])

function stateOf(it: DeskItemView): string {
  if (it.withdrawn) return 'withdrawn'
  if (it.stage !== 'released') return it.stage === 'review' ? 'review' : it.version ? 'changing' : 'writing'
  return it.at! > Date.now() ? 'planned' : 'shown'
}
const TONES: Record<string, string> = { review: 'ochre', changing: 'ochre', shown: 'pine' }
const figure = (n?: number | null) => n ?? t('study.desk.few')
const figuresOf = (it: DeskItemView) =>
  it.version && !it.withdrawn && it.column !== 'news' && stateOf(it) !== 'planned'
    ? (['opened', 'read', 'reflections'] as const).map((name) =>
        t(`study.desk.${name}`, { n: figure(it[name]) }),
      )
    : []
const noteOf = (it: DeskItemView) =>
  [
    it.at && clock(it.at),
    it.article && t('study.desk.article'),
    it.from && t('study.desk.from', { name: it.from }),
  ]
    .filter(Boolean)
    .join(' · ')

const fresh = (column?: StudyColumn, on?: string) =>
  router.push({ path: `/org/study/${studyId()}`, query: { node: node.value, column, day: on } })

const settings = ref(false)
const reviewers = ref(1)
const studio = ref('')
const about = ref('')
const edit = useEdit({ reviewers: 'study.desk.reviewers' })
function set() {
  reviewers.value = edit.begin({ reviewers: view.value?.reviewers ?? 1 }).reviewers
  settings.value = true
}
async function keep() {
  await edit.save({ reviewers: reviewers.value }, async (values, was) => {
    // Not everybody who may found a studio may set this.
    if (values.reviewers !== was?.reviewers)
      await post('/api/nodes/{id}/study/reviewers', { ...values, was }, { id: node.value })
  })
  if (studio.value.trim())
    await post(
      '/api/nodes/{id}/study/studios',
      { name: studio.value, about: about.value },
      { id: node.value },
    )
  studio.value = about.value = ''
  settings.value = false
  await load()
}
</script>

<template>
  <div class="page desk stack">
    <header class="row">
      <PageTitle />
      <select
        v-if="nodes.length > 1 || isBelow"
        v-model="node"
        class="input"
        :aria-label="t('study.desk.node')"
        data-testid="study-node"
      >
        <option v-for="it in nodes" :key="it.node" :value="it.node">{{ it.nodeName }}</option>
        <option v-if="isBelow" :value="node">{{ view?.nodeName }}</option>
      </select>
      <template v-if="view?.mayWrite">
        <button type="button" class="button" data-testid="study-settings" @click="set">
          {{ t('study.desk.settings') }}
        </button>
        <button type="button" class="button primary" data-testid="study-new" @click="fresh()">
          {{ t('study.desk.new') }}
        </button>
      </template>
    </header>
    <StateBlock v-if="!nodes.length && !node" :text="t('study.desk.nobody')" />
    <StateBlock v-else-if="refusal" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!view" :rows="10" />
    <template v-else>
      <div class="row week">
        <button type="button" class="button slim" @click="go(-1)">{{ t('study.before') }}</button>
        <b>{{ t('study.desk.week', { n: view.number, day: day(monday) }) }}</b>
        <button type="button" class="button slim" @click="go(1)">{{ t('study.desk.after') }}</button>
      </div>
      <section v-if="undated.length" class="card stack" data-testid="study-undated">
        <h2>{{ t('study.desk.undated') }}</h2>
        <ul class="row">
          <li v-for="it in undated" :key="it.id">
            <RouterLink class="item" :to="`/org/study/${it.id}`">
              <b>{{ it.title || t('study.desk.untitled') }}</b>
              <span class="tag" :class="TONES[stateOf(it)]">{{ t(`study.desk.states.${stateOf(it)}`) }}</span>
              <span class="tiny quiet">{{ t(`study.columns.${it.column}`) }} {{ noteOf(it) }}</span>
            </RouterLink>
          </li>
        </ul>
      </section>
      <div class="grid" role="table" :aria-label="t('study.desk.title')">
        <div role="row" class="head">
          <span role="columnheader" />
          <span v-for="it in days" :key="it" role="columnheader" class="small">{{
            day(Date.parse(it))
          }}</span>
        </div>
        <div
          v-for="column in ROWS"
          :key="column"
          role="row"
          :class="{ bare: days.every((on) => !itemsOf(column, on).length) }"
        >
          <span role="rowheader" class="small">{{ t(`study.columns.${column}`) }}</span>
          <span v-for="on in days" :key="on" role="cell" :class="{ none: !itemsOf(column, on).length }">
            <span class="on tiny quiet">{{ day(Date.parse(on)) }}</span>
            <RouterLink
              v-for="it in itemsOf(column, on)"
              :key="it.id"
              class="item"
              :to="it.from ? `/study/${it.id}` : `/org/study/${it.id}`"
              :data-item="it.id"
            >
              <b>{{ it.title }}</b>
              <span class="tag" :class="TONES[stateOf(it)]">{{ t(`study.desk.states.${stateOf(it)}`) }}</span>
              <span class="tiny quiet figures"
                ><span v-for="note in [noteOf(it), ...figuresOf(it)]" :key="note">{{ note }}</span></span
              >
            </RouterLink>
            <button
              v-if="view.mayWrite"
              type="button"
              class="add"
              :aria-label="
                t('study.desk.add', { column: t(`study.columns.${column}`), day: day(Date.parse(on)) })
              "
              @click="fresh(column, on)"
            >
              +
            </button>
          </span>
        </div>
      </div>
      <details v-if="takenOver.length" class="card fold" data-testid="study-taken-over">
        <summary>{{ t('study.desk.takenOver') }}</summary>
        <ul class="list">
          <li v-for="it in takenOver" :key="it.id" class="spread">
            <p>{{ it.title }} <span class="small quiet">{{ noteOf(it) }}</span></p>
            <ActButton
              :label="t('study.desk.giveBack')"
              testid="study-give-back"
              :run="() => post('/api/nodes/{id}/study/give-back', { item: it.id }, { id: node })"
              @done="load"
            >
              <p>{{ it.title }}</p>
            </ActButton>
          </li>
        </ul>
      </details>
      <details v-if="view.mayWrite && view.studios.length" class="card fold" data-testid="study-studios">
        <summary>{{ t('study.desk.studios') }}</summary>
        <ul class="list">
          <li v-for="it in view.studios" :key="it.id" class="spread">
            <p>{{ it.name }}</p>
            <StudioButtons :studio="it" @done="load" />
          </li>
        </ul>
      </details>
      <section v-if="view.below.length" class="card below" data-testid="study-below">
        <h2>{{ t('study.desk.below') }}</h2>
        <p class="small quiet">{{ t('study.desk.belowLine') }}</p>
        <ul class="list">
          <li v-for="it in view.below" :key="it.id" class="spread">
            <div>
              <p :id="it.id">{{ it.name }}</p>
              <span class="small quiet">{{ t('study.desk.opened', { n: figure(it.readers) }) }}</span>
            </div>
            <button type="button" class="button soft slim" :aria-describedby="it.id" @click="node = it.id">
              {{ t('study.desk.theirDesk') }}
            </button>
          </li>
        </ul>
      </section>
    </template>
    <FormSheet
      v-if="settings && view"
      :title="t('study.desk.settings')"
      :confirm="t('act.save')"
      testid="study-settings-save"
      :run="keep"
      @close="settings = false"
    >
      <Field v-model.number="reviewers" :label="t('study.desk.reviewers')" optional>
        <option v-for="n in [0, 1, 2, 3].slice(view.mayGoWithout ? 0 : 1)" :key="n" :value="n">
          {{ n ? t('common.people', { n }) : t('study.desk.without') }}
        </option>
      </Field>
      <p v-if="view.studios.length" class="small quiet">
        {{ t('study.desk.studios') }} {{ view.studios.map((it) => it.name).join(t('waiting.comma')) }}
      </p>
      <Field v-model="studio" :label="t('study.desk.studio')" limit="FoundStudio.name" optional />
      <Field v-model="about" :label="t('study.desk.about')" limit="FoundStudio.about" optional />
    </FormSheet>
  </div>
</template>

<style scoped>
.desk {
  max-width: none;
}
.below {
  max-width: 40rem;
}
.figures {
  display: flex;
  flex-wrap: wrap;
  column-gap: 10px;
}
header .input {
  width: auto;
  max-width: 100%;
}
.item {
  display: grid;
  justify-items: start;
  gap: 2px;
  padding: 8px;
  border-radius: var(--r-s);
  background: var(--surface);
  text-decoration: none;
  font-size: 0.9375rem;
  line-height: 1.4;
}
.item b {
  max-width: 40em;
}
.item:hover b {
  text-decoration: underline;
}
.card .item {
  background: var(--sunken);
}
.card .item .tag {
  background: var(--surface);
}
[role='row'] {
  display: grid;
  gap: 6px;
}
[role='row'] + [role='row'] {
  margin-top: 12px;
}
[role='rowheader'] {
  font-weight: 600;
}
[role='cell'] {
  display: grid;
  align-content: start;
  gap: 4px;
}
.head,
.add,
.none {
  display: none;
}
@media (max-width: 767px) {
  .week b {
    order: -1;
    width: 100%;
  }
}
@media (max-width: 1099px) {
  .grid [role='row'].bare {
    display: none;
  }
}
@media (min-width: 1100px) {
  .grid {
    border-top: 1px solid var(--line);
  }
  .grid [role='row'] {
    grid-template-columns: 7rem repeat(7, minmax(0, 1fr));
    margin: 0;
    padding-block: 8px;
    border-bottom: 1px solid var(--line);
  }
  .grid .head {
    display: grid;
  }
  .grid [role='cell'] {
    display: grid;
    min-height: 3.5rem;
  }
  .on {
    display: none;
  }
  .add {
    display: block;
    min-height: 2.25rem;
    border-radius: var(--r-s);
    color: var(--ink-2);
  }
  .add:hover,
  .add:focus-visible {
    background: var(--sunken);
  }
}
</style>
