<script setup lang="ts">
import { computed, ref } from 'vue'
import { get, post } from '@/shared/api/http'
import BarHeader from '@/shared/components/BarHeader.vue'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useNow } from '@/shared/live/clock'
import { ProseText } from '@/member/study/ProseText'
import { COLUMNS, TOPICS } from '@/member/study/columns'
import { difference } from './difference'
import BodyField from './BodyField.vue'
import Platforms from './Platforms.vue'
import Questions from './Questions.vue'
import Unreviewed from './Unreviewed.vue'
import { useWork } from './useWork'

/** One item from its first word to its withdrawal: what is typed, how a phone shows it, and the next step. */
const props = defineProps<{ id: string }>()
type Step = 'submit' | 'release' | 'sign'
type Why = 'return' | 'withdraw' | 'urgent'
const { t, dayClock, count } = useFormat()
const now = useNow()
const work = useWork(props.id)
const { view, text, theirs } = work
const item = computed(() => view.value?.item)
const isNews = computed(() => text.column === 'news')
const mayWrite = computed(
  () => !item.value || (view.value!.mayWrite && !item.value.withdrawnAt && item.value.stage !== 'refused'),
)
const lines = computed(() => (theirs.value ? difference(text.body, theirs.value.item.body) : []))

// A new item is stored only once something has been typed.
const saving = computed(() => (item.value || work.saving.value !== 'saved' ? work.saving.value : 'waits'))
const state = computed(() => {
  const it = item.value
  if (!it) return t('study.desk.states.writing')
  if (it.withdrawnAt)
    return t('study.desk.withdrawnLine', { t: dayClock(it.withdrawnAt), why: it.withdrawnWhy })
  if (it.stage === 'released' && it.at)
    return t(it.at > Date.now() ? 'study.desk.plannedLine' : 'study.desk.shownLine', { t: dayClock(it.at) })
  return t(`study.desk.states.${it.stage === 'review' ? 'review' : it.version ? 'changing' : 'writing'}`)
})

async function step(name: Step) {
  if (!(await work.save())) return
  await post(`/api/study/items/{id}/${name}`, { revision: work.seen.value }, { id: props.id })
  await work.load()
}
const submit = useCommand(() => step('submit'))
const release = useCommand(() => step('release'))
const sign = useCommand(() => step('sign'))
const refusal = computed(
  () => work.refusal.value ?? submit.refusal.value ?? release.refusal.value ?? sign.refusal.value,
)

const asking = ref<Why>()
const audience = ref(0)
async function ask(what: Why) {
  if (what === 'urgent') {
    if (!(await work.save())) return
    audience.value = (await get('/api/study/items/{id}/audience', { id: props.id })).members
  }
  asking.value = what
}
async function why(reason: string) {
  await post(
    `/api/study/items/{id}/${asking.value!}`,
    { revision: work.seen.value, why: reason },
    { id: props.id },
  )
  await work.load()
}
</script>

<template>
  <div>
    <BarHeader
      :back="`/org/study${item ? `?node=${item.node}` : ''}`"
      :title="text.title || t('study.desk.untitled')"
      testid="work-back"
    >
      <p v-if="item || work.isNew" class="small quiet" role="status" data-testid="work-saved">
        {{ state }} · {{ t(`study.desk.saving.${saving}`) }}
      </p>
    </BarHeader>
    <StateBlock
      v-if="work.refusal.value && !item && !work.isNew"
      :refusal="work.refusal.value"
      retry
      @retry="work.load"
    />
    <Loading v-else-if="!item && !work.isNew" :rows="8" />
    <div v-else class="page with-side">
      <form class="stack" @submit.prevent>
        <section v-if="theirs" class="card note stack" data-testid="work-collision">
          <h2>{{ t('study.desk.collision', { who: theirs.item.editedName }) }}</h2>
          <p v-if="theirs.item.title !== text.title">{{ theirs.item.title }}</p>
          <div class="lines small">
            <p v-for="(it, at) in lines" :key="at" :class="it.side">
              <b v-if="it.side">{{ t(`study.desk.${it.side}`) }}</b> {{ it.text }}
            </p>
          </div>
          <div class="row">
            <button type="button" class="button slim" data-testid="work-theirs" @click="work.take(theirs)">
              {{ t('study.desk.takeTheirs') }}
            </button>
            <button type="button" class="button slim" data-testid="work-mine" @click="work.keepMine">
              {{ t('study.desk.keepMine') }}
            </button>
          </div>
        </section>
        <p v-if="item?.answer && item.stage !== 'released'" class="card note">
          {{ t('study.desk.returned', { why: item.answer }) }}
        </p>
        <p v-if="item?.dueAt && item.stage === 'review'" class="card">
          {{ t('study.desk.answerBy', { who: item.memberName, day: dayClock(item.dueAt - 1) }) }}
        </p>
        <fieldset class="stack" :disabled="!mayWrite">
          <div class="pair">
            <Field v-model="text.column" :label="t('study.column')" optional testid="work-column">
              <option v-for="it in [...COLUMNS, 'news']" :key="it" :value="it">
                {{ t(`study.columns.${it}`) }}
              </option>
            </Field>
            <Field
              v-model="text.plan"
              :label="t('study.desk.plan')"
              optional
              type="datetime-local"
              testid="work-plan"
            />
          </div>
          <Field
            v-if="!isNews"
            v-model="text.title"
            :label="t('study.heading')"
            limit="SaveItem.title"
            optional
            testid="work-title"
          />
          <BodyField
            :id="id"
            v-model="text.body"
            v-model:title="text.title"
            :news="isNews"
            :create="work.create"
          />
          <Field
            v-if="item?.at && item.at <= now"
            v-model="text.reason"
            :label="t('study.desk.reason')"
            limit="SaveItem.reason"
            optional
            testid="work-reason"
          />
          <details class="fold" :open="text.reprint || text.column === 'links'">
            <summary>{{ t('study.desk.more') }}</summary>
            <div class="stack">
              <label class="row"
                ><input v-model="text.reprint" type="checkbox" /> {{ t('study.desk.reprint') }}</label
              >
              <Field
                v-if="text.reprint"
                v-model="text.source"
                :label="t('study.source')"
                limit="SaveItem.source"
                optional
              />
              <Field v-model="text.author" :label="t('study.author')" limit="SaveItem.author" optional />
              <Field
                v-model="text.link"
                :label="t('study.desk.link')"
                optional
                type="url"
                placeholder="https://"
              />
              <Field
                v-if="view?.studios.length"
                v-model="text.studio"
                :label="t('study.desk.inName')"
                optional
              >
                <option value="">{{ t('study.desk.noStudio') }}</option>
                <option v-for="it in view.studios" :key="it.id" :value="it.id">{{ it.name }}</option>
              </Field>
              <fieldset class="field">
                <legend class="legend">{{ t('study.topicsLabel') }}</legend>
                <div class="choices">
                  <label v-for="it in TOPICS" :key="it" class="choice">
                    <input v-model="text.topics" type="checkbox" :value="it" /><span>{{
                      t(`study.topics.${it}`)
                    }}</span>
                  </label>
                </div>
              </fieldset>
              <label class="row"
                ><input v-model="text.open" type="checkbox" /> {{ t('study.desk.open') }}</label
              >
            </div>
          </details>
          <Questions v-if="!isNews" v-model="text.questions" />
        </fieldset>
        <p v-if="item?.stage === 'review' && !view?.mayRelease" class="small" role="status">
          {{ t('publishing.waits') }}
        </p>
        <RefusalNote :refusal="refusal" />
        <div class="row">
          <button
            v-if="view?.mayRelease"
            type="button"
            class="button primary"
            :aria-busy="release.busy.value"
            data-testid="work-release"
            @click="release.submit"
          >
            {{ t(view.reviewers ? 'study.desk.release' : 'publishing.steps.publish') }}
          </button>
          <button
            v-else-if="mayWrite && (!item || item.stage === 'writing')"
            type="button"
            class="button primary"
            :disabled="!item && !text.title && !text.body"
            :aria-busy="submit.busy.value"
            data-testid="work-submit"
            @click="submit.submit"
          >
            {{ t('study.desk.submit') }}
          </button>
          <Unreviewed
            v-if="view?.offersNoReview && !view.mayRelease"
            :view="view"
            :release="() => step('release')"
          />
          <RouterLink
            v-if="item?.stage === 'released' && item.at && item.at <= now && !item.withdrawnAt"
            class="button"
            :to="`/study/${id}`"
            data-testid="work-read"
            >{{ t('publishing.done') }}</RouterLink
          >
          <button
            v-if="item?.urgentAt && !item.signedAt"
            type="button"
            class="button"
            :aria-busy="sign.busy.value"
            data-testid="work-sign"
            @click="sign.submit"
          >
            {{ t('study.desk.sign') }}
          </button>
          <button
            v-if="item?.stage === 'review'"
            type="button"
            class="button"
            data-testid="work-return"
            @click="ask('return')"
          >
            {{ t('study.desk.return') }}
          </button>
          <button
            v-if="item?.version && !item.withdrawnAt"
            type="button"
            class="button"
            data-testid="work-withdraw"
            @click="ask('withdraw')"
          >
            {{ t('study.desk.withdraw') }}
          </button>
          <button
            v-if="mayWrite && item && !item.version"
            type="button"
            class="button bare"
            data-testid="work-urgent"
            @click="ask('urgent')"
          >
            {{ t('study.desk.urgent') }}
          </button>
        </div>
      </form>
      <aside class="stack">
        <Platforms v-if="item?.version" :id="id" :key="item.version" />
        <h2>{{ t('study.desk.preview') }}</h2>
        <article class="phone stack">
          <p class="tiny quiet">{{ t(`study.columns.${text.column}`) }}</p>
          <h3 v-if="!isNews">{{ text.title }}</h3>
          <ProseText :text="text.body" />
        </article>
      </aside>
    </div>
    <ConfirmSheet
      v-if="asking"
      :title="t(`study.desk.${asking}`)"
      :text="
        asking === 'urgent' ? t('study.desk.audience', { n: count(audience) }) : t(`study.desk.${asking}Line`)
      "
      :ask="t('study.desk.why')"
      limit="StepWhy.why"
      :confirm="t(`study.desk.${asking}`)"
      :run="why"
      @close="asking = undefined"
    />
  </div>
</template>

<style scoped>
.note {
  background: var(--ochre-soft);
}
.lines {
  max-height: 20rem;
  overflow-y: auto;
}
.mine {
  background: var(--sunken);
}
.theirs {
  background: var(--pine-soft);
}
.pair {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(12rem, 1fr));
  gap: 12px;
}
.phone {
  max-width: 375px;
  padding: 20px 16px;
  border: 1px solid var(--edge);
  border-radius: var(--r-l);
  background: var(--surface);
}
.phone h3 {
  font-size: 1.375rem;
}
</style>
