<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { get, post } from '@/shared/api/http'
import type { Assessed } from '@/shared/api/schema'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import StarRow from '@/shared/pages/StarRow.vue'
import AmendButton from '@/shared/pages/AmendButton.vue'
import AmendmentList from '@/shared/pages/AmendmentList.vue'
import AuditorSheet from './AuditorSheet.vue'
import HalfSelect from './HalfSelect.vue'
import Pager from './Pager.vue'
import { postsOf, useView } from './pages'
import Reading from './Reading.vue'
import ScoreCard from './ScoreCard.vue'
import StepSheet from './StepSheet.vue'
import { useWords } from './useWords'

/** An organisation's own score, and those of the organisations that it assesses: by name, never by score. */
const props = defineProps<{ id?: string }>()
const { t, date } = useFormat()
const { half, points } = useWords()
const [route, router, posts] = [useRoute(), useRouter(), postsOf()]
const node = computed(() => props.id ?? [...posts.keys()][0])
const period = computed(() => route.query.period as string | undefined)
const from = ref(0)
watch(node, () => (from.value = 0))
const { data, refusal, load } = useView(
  async () =>
    node.value
      ? get('/api/nodes/{id}/assessment', { id: node.value, period: period.value, from: from.value })
      : undefined,
  { key: () => [node.value, period.value, from.value] },
)
const open = ref<'confirm' | 'announce' | 'decline'>()
const pathOf = (id: string) => `/org/assessment/${id}?period=${data.value!.period}`

const confirm = () =>
  post('/api/nodes/{id}/assessment/confirm', { period: data.value!.period }, { id: node.value! })
const decline = () => post('/api/nodes/{id}/assessment/decline-audit', {}, { id: node.value! })

const remarks = (it: Assessed) =>
  [
    it.rises && t('assessment.rises', { n: it.earned }),
    it.proposesAudit && t('assessment.proposes'),
    !it.confirmedAt &&
      it.score.criteria.some((one) => !one.figures.length && !one.judgement) &&
      t('assessment.toJudge'),
    it.openFindings && t('assessment.audit.open', { n: it.openFindings }),
    it.confirmedAt && t('assessment.confirmedBy', { name: it.confirmedBy, day: date(it.confirmedAt) }),
  ]
    .filter(Boolean)
    .join(' · ')
</script>

<template>
  <div class="page narrow stack">
    <header>
      <RouterLink v-if="data?.parent" class="link small" :to="pathOf(data.parent)">{{
        t('assessment.up')
      }}</RouterLink>
      <h1>{{ data?.name ?? t('assessment.tabs.assessment') }}</h1>
    </header>
    <StateBlock v-if="!node" class="card" :text="t('assessment.noPost')" />
    <Reading v-else :refusal="refusal" :has="!!data" @retry="load" />
    <template v-if="data">
      <HalfSelect
        :model-value="data.period"
        @update:model-value="router.replace({ query: { period: $event } })"
      />
      <section v-if="data.total" class="card stack" data-testid="assessed">
        <h2>{{ t('assessment.below', { n: data.total }) }}</h2>
        <template v-if="data.waiting">
          <p class="quiet">
            {{
              t('assessment.waiting', { n: data.waiting, rising: data.rising, day: date(data.confirmBy - 1) })
            }}
          </p>
          <button type="button" class="button primary" data-testid="confirm-all" @click="open = 'confirm'">
            {{ t('assessment.confirm') }}
          </button>
        </template>
        <ul class="list">
          <li v-for="it in data.below" :key="it.node" data-testid="assessed-line">
            <div class="spread">
              <RouterLink class="link" :to="pathOf(it.node)">{{ it.name }}</RouterLink>
              <StarRow v-if="it.stars" :stars="it.stars" />
            </div>
            <p class="small quiet">
              {{
                it.score.tenths == null
                  ? points(it.score.tenths)
                  : t('assessment.points', { n: points(it.score.tenths) })
              }}
              {{ remarks(it) }}
            </p>
          </li>
        </ul>
        <Pager v-model="from" :total="data.total" />
      </section>
      <section v-if="data.own" class="card stack" data-testid="own-score">
        <div class="spread">
          <h2>{{ t('assessment.own', { half: half(data.period) }) }}</h2>
          <StarRow v-if="data.own.stars" :stars="data.own.stars" />
        </div>
        <p class="small quiet">
          {{ data.own.confirmedAt ? '' : t('assessment.provisional') }} {{ remarks(data.own) }}
        </p>
        <p v-if="data.own.earned && data.own.earned < data.own.stars" class="small">
          {{ t('assessment.keeps') }}
        </p>
        <ScoreCard
          :score="data.own.score"
          :node="data.node"
          :period="data.period"
          :as-of="data.own.confirmedAt ?? data.asOf"
          :may-judge="data.mayJudge"
          @changed="load"
        />
        <AmendmentList :lines="data.amendments" />
        <div v-if="data.mayReopen" class="row">
          <AmendButton
            kind="assessment"
            :run="
              (asked) =>
                post(
                  '/api/nodes/{id}/assessment/reopen',
                  { ...asked, period: data!.period },
                  { id: data!.node },
                )
            "
            @done="load"
          >
            <p>{{ t('assessment.reopenLine') }}</p>
          </AmendButton>
        </div>
      </section>
      <StateBlock v-else-if="!data.total" class="card" :text="t('assessment.none')" />
      <p class="row actions">
        <button
          v-if="data.mayAudit"
          type="button"
          class="button"
          data-testid="announce"
          @click="open = 'announce'"
        >
          {{ t('assessment.audit.announce') }}
        </button>
        <button
          v-if="data.mayAudit && data.own?.proposesAudit"
          type="button"
          class="button"
          data-testid="decline"
          @click="open = 'decline'"
        >
          {{ t('assessment.decline') }}
        </button>
      </p>
      <section v-for="it in data.sectors" :key="it.sector" class="card stack" data-testid="sector-score">
        <h2>{{ t('assessment.sector.of', { name: it.sectorName }) }}</h2>
        <p class="small quiet">{{ t('assessment.sector.lead') }}</p>
        <ScoreCard :score="it.score" :node="data.node" :period="data.period" :as-of="data.asOf" />
      </section>
      <nav class="row actions" :aria-label="t('act.more')">
        <RouterLink class="link" :to="`/org/audits?node=${data.node}`">{{
          t('assessment.audit.title')
        }}</RouterLink>
        <RouterLink v-if="posts.has(data.node)" class="link" :to="`/org/sector-scores/${data.node}`">{{
          t('assessment.sector.title')
        }}</RouterLink>
        <template v-for="[other, name] in posts" :key="other">
          <RouterLink v-if="other !== data.node" class="link" :to="pathOf(other)">{{ name }}</RouterLink>
        </template>
      </nav>
      <StepSheet
        v-if="open === 'confirm'"
        :title="t('assessment.confirm')"
        :run="confirm"
        @close="open = undefined"
        @changed="load"
      >
        <p>{{ t('assessment.confirmLine', { n: data.waiting, rising: data.rising }) }}</p>
      </StepSheet>
      <StepSheet
        v-if="open === 'decline'"
        :title="t('assessment.decline')"
        :run="decline"
        @close="open = undefined"
        @changed="load"
      >
        <p>{{ t('assessment.declineLine') }}</p>
      </StepSheet>
      <AuditorSheet v-if="open === 'announce'" :node="data.node" @close="open = undefined" />
    </template>
  </div>
</template>

<style scoped>
.actions {
  flex-wrap: wrap;
  gap: 8px 20px;
}
.actions:empty {
  display: none;
}
</style>
