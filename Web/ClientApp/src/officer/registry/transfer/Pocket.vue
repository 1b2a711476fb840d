<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import { readPocket } from '@/member/registry/transfer/api'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import Chart from '@/officer/core/charts/Chart.vue'
import Choices from '@/officer/supervision/coverage/Choices.vue'
import { useQuery } from '@/officer/supervision/coverage/useQuery'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import Figure from '@/shared/pages/Figure.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useReader } from '@/shared/reading/useReader'
import Grids from './Grids.vue'
import Namesakes from './Namesakes.vue'
import { pocketBars } from './pocketChart'
import PocketList from './PocketList.vue'
import Sought from './Sought.vue'

/** Members whose relation is not registered, and the letters that the hub issued and nobody presented. */
const LISTS = { sought: Sought, grids: Grids, namesakes: Namesakes }
const { t, count, day, dayClock } = useFormat()
const node = useQuery('node')
const list = useQuery('list', 'people')
const lists = computed(() =>
  ['people', ...Object.keys(LISTS)].map((id) => ({ id, word: t(`transfer.lists.${id}`) })),
)
const other = computed(() => Object.entries(LISTS).find(([id]) => id === list.value)?.[1])
const option = computed(() => (pocket.value ? pocketBars(pocket.value, t) : undefined))
const figures = computed(() => {
  const it = pocket.value
  if (!it) return []
  return [
    { key: 'visits', text: count(it.visits) },
    { key: 'returned', text: count(it.returned) },
    { key: 'neverStarted', text: count(it.neverStarted) },
    { key: 'longAway', text: count(it.longAway) },
    { key: 'converted', text: count(it.converted) },
  ]
})

const {
  data: pocket,
  refusal,
  load,
} = useReader(() => readPocket(node.value || undefined), { key: () => node.value })
useNotice(['transfer'], load)
</script>

<template>
  <div class="page stack">
    <template v-if="!pocket">
      <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
      <Loading v-else :rows="5" />
    </template>
    <template v-else>
      <header>
        <PageTitle />
        <p class="quiet">{{ pocket.nodeName }} · {{ dayClock(pocket.at) }}</p>
      </header>
      <div class="columns">
        <Chart v-if="option && pocket.letters.length" :title="t('transfer.pocketChart')" :option="option" />
        <div class="card stack">
          <Figure
            :ratio="pocket.foundAgain"
            :as-of="pocket.at"
            :to="{ query: { node: node || undefined, list: 'sought' } }"
          />
          <dl>
            <template v-for="it in figures" :key="it.key">
              <dt>{{ t(`transfer.figure.${it.key}`) }}</dt>
              <dd class="figure" :data-testid="`pocket-${it.key}`">{{ it.text }}</dd>
            </template>
          </dl>
        </div>
      </div>
      <section v-if="pocket.letters.length" class="card stack">
        <h2>{{ t('transfer.pocketChart') }}</h2>
        <ul class="list">
          <li v-for="(it, at) in pocket.letters" :key="it.id ?? at">
            <component
              :is="it.id ? RouterLink : 'div'"
              :to="it.id && `/transfer/${it.id}`"
              class="line"
              data-testid="pocket-row"
            >
              <span class="spread">
                <strong>{{ it.memberName ?? t('transfer.pocketHidden') }}</strong>
                <span class="tag">{{ t('transfer.daysAgo', { n: it.days }) }}</span>
              </span>
              <span class="small">{{ it.sourceName }} → {{ it.targetName }}</span>
              <span class="small quiet">
                {{ t('transfer.issuedOn', { t: day(it.issuedAt) }) }} ·
                {{ it.sought ? t('transfer.soughtTimes', { n: it.sought }) : t('transfer.notSought') }}
                <template v-if="it.state === 'expired'"> · {{ t('transfer.state.expired') }}</template>
              </span>
            </component>
          </li>
        </ul>
      </section>
      <Choices v-model="list" :label="t('transfer.pocket')" :choices="lists" />
      <section v-if="other" :key="pocket.node" class="card stack">
        <component :is="other" :node="pocket.node" />
      </section>
      <PocketList v-else :pocket="pocket" @changed="load" />
    </template>
  </div>
</template>

<style scoped>
.columns {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 12px;
  align-items: start;
}
.columns > :only-child {
  grid-column: 1 / -1;
}
dl {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 8px 16px;
}
dd {
  text-align: end;
}
.line {
  display: grid;
  gap: 2px;
  text-decoration: none;
}
@media (min-width: 768px) {
  .columns {
    grid-template-columns: 2fr 1fr;
    gap: 24px;
  }
}
</style>
