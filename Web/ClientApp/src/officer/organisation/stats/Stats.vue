<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { exportOf, type Cell, type Line } from './api'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { mayAnswer } from '@/shared/stores/consultations'
import { useSession } from '@/shared/stores/session'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Cells from './Cells.vue'
import Children from './Children.vue'
import CoverageCard from './CoverageCard.vue'
import NamesSheet from './NamesSheet.vue'
import Ratios from './Ratios.vue'
import RecountCard from './RecountCard.vue'
import Replies from './Replies.vue'
import TargetsCard from './TargetsCard.vue'
import UnitsCard from './UnitsCard.vue'
import { useStats } from './useStats'

const Charts = defineAsyncComponent(() => import('./Charts.vue'))
const props = defineProps<{ id?: string }>()
/** Figures that follow so closely need no word about it. */
const LATE_MS = 5_000
const { t, term, count, second } = useFormat()
const [route, router, session] = [useRoute(), useRouter(), useSession()]
const node = () => props.id || session.me?.offices[0]?.node || session.me?.branch || ''
const line = computed<Line>({
  get: () => (route.query.line === 'sector' ? 'sector' : 'territorial'),
  set: (value) => void router.replace({ query: { ...route.query, line: value } }),
})
const { counts, coverage, growth, targets, units, definitions, refusal, load } = useStats(
  node,
  () => line.value,
)
const named = ref<Cell>()
const answers = computed(() =>
  session.me?.offices.some((it) => it.node === counts.value?.node && mayAnswer(it.role)),
)
const ratios = computed(() => [
  ...(counts.value?.ratios ?? []),
  ...(coverage.value?.ratios ?? []).filter(
    (it) => !counts.value?.ratios.some((other) => other.definition === it.definition),
  ),
])
const tiles = computed(() => {
  const it = counts.value?.totals
  return it
    ? [
        { key: 'members', value: it.members },
        { key: 'registered', value: it.registered },
        { key: 'unregistered', value: it.unregistered },
        { key: 'activists', value: it.activists },
        { key: 'organisations', value: it.organisations },
      ]
    : []
})
</script>

<template>
  <div class="page stack">
    <template v-if="!counts">
      <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load()" />
      <Loading v-else :rows="8" />
    </template>
    <template v-else>
      <header class="stack">
        <PageTitle />
        <nav v-if="counts.above.length" class="row small crumbs" :aria-label="t('stats.above')">
          <template v-for="it in counts.above" :key="it.id">
            <RouterLink class="link" :to="{ path: `/stats/${it.id}`, query: { line } }">{{
              it.name
            }}</RouterLink>
            <span aria-hidden="true">›</span>
          </template>
        </nav>
        <h2>{{ counts.name }}</h2>
        <p class="small quiet" data-testid="stats-asof">
          {{ term('kind', counts.kind) }} · {{ t('stats.asOf', { at: second(counts.asOf) }) }}
          <template v-if="counts.lagMs >= LATE_MS">
            · {{ t('stats.lag', { n: Math.round(counts.lagMs / 1000) }) }}</template
          >
        </p>
        <div class="spread tools">
          <div class="choices" role="group" :aria-label="t('stats.line')">
            <label v-for="it in ['territorial', 'sector'] as const" :key="it" class="choice">
              <input v-model="line" type="radio" name="line" :value="it" :data-testid="`line-${it}`" />
              <span>{{ t(`stats.lines.${it}`) }}</span>
            </label>
          </div>
          <div v-if="session.isOfficer" class="row">
            <RouterLink
              v-if="session.has('records') && (counts.kind === 'branch' || counts.kind === 'jointBranch')"
              class="button slim"
              :to="`/org/year/${counts.node}`"
              data-testid="stats-year"
              >{{ t('stats.theYear') }}</RouterLink
            >
            <RouterLink
              v-if="line === 'territorial'"
              class="button slim"
              :to="{ path: '/org/participation', query: { node: counts.node } }"
              data-testid="stats-participation"
              >{{ t('nav.participation') }}</RouterLink
            >
            <a class="button slim" :href="exportOf(counts.node, 'csv', line)" download data-testid="stats-csv"
              >CSV</a
            >
            <a
              class="button slim"
              :href="exportOf(counts.node, 'xlsx', line)"
              download
              data-testid="stats-xlsx"
              >XLSX</a
            >
          </div>
        </div>
      </header>
      <dl class="tiles" :class="{ millions: tiles.some((it) => it.value >= 1e6) }" data-testid="stats-tiles">
        <div v-for="it in tiles" :key="it.key" class="card">
          <dt>{{ t(`stats.${it.key}`) }}</dt>
          <dd class="figure" :data-testid="`stats-${it.key}`">{{ count(it.value) }}</dd>
        </div>
      </dl>
      <Charts
        :counts="counts"
        :growth="growth"
        :targets="targets"
        :units="units"
        :definitions="definitions"
      />
      <div class="columns">
        <div class="stack">
          <Children v-if="counts.children.length" :rows="counts.children" :line="line" />
          <Cells :cells="counts.cells" :may-name="counts.mayName" @names="named = $event" />
        </div>
        <div class="stack">
          <Replies v-if="answers" :key="counts.node" :node="counts.node" />
          <Ratios :node="counts.node" :ratios="ratios" :as-of="counts.asOf" />
          <TargetsCard v-if="targets" :targets="targets" :definitions="definitions" @changed="load()" />
          <UnitsCard v-if="units" :units="units" :name="counts.name" @changed="load()" />
          <CoverageCard v-if="coverage" :coverage="coverage" :node="counts.node" />
          <RecountCard v-if="counts.mayRecount" />
        </div>
      </div>
      <NamesSheet v-if="named" :node="counts.node" :cell="named" @close="named = undefined" />
    </template>
  </div>
</template>

<style scoped>
.page {
  max-width: 1280px;
  gap: 16px;
}
.crumbs {
  gap: 6px;
}
.tools {
  flex-wrap: wrap;
}
.tiles {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(7.5rem, 1fr));
  gap: 12px;
}
/* Room for 87,793,000. */
.millions {
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 12rem), 1fr));
}
dt {
  color: var(--ink-2);
  font-size: 0.9375rem;
}
dd {
  font-size: 1.75rem;
  line-height: 1.2;
}
.columns {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 16px;
  align-items: start;
}
/* Five of them: the sum first, what it is made of below. */
@media (max-width: 1099px) {
  .tiles > :first-child {
    grid-column: 1 / -1;
  }
}
@media (min-width: 1100px) {
  .columns {
    grid-template-columns: minmax(0, 1.7fr) minmax(0, 1fr);
  }
}
</style>
