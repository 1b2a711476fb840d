<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import FigureList from './FigureList.vue'
import Parts from './Parts.vue'
import PeriodField from './PeriodField.vue'
import Stale from '@/shared/pages/Stale.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import RecordsNode from './RecordsNode.vue'
import { isStated, participation } from './facts'
import { periodOf } from './periods'
import { useNode, useQuery, useRecord } from './useRecords'

/** The catalogue's figures of one organisation and period; one of them taken apart where the address names it. */
const { t, dayClock } = useFormat()
const node = useNode()
const period = useQuery('period', () => periodOf('quarter'))
const figure = useQuery('figure', () => '')
const { data, refusal, load } = useRecord(
  () => get('/api/nodes/{id}/figures', { id: node.value, period: period.value }),
  () => `${node.value} ${period.value}`,
)
const groups = computed(() => ({
  counted: data.value?.ratios.filter((it) => !isStated(it.definition)) ?? [],
  stated: data.value?.ratios.filter((it) => isStated(it.definition)) ?? [],
}))
</script>

<template>
  <div class="page narrow stack">
    <RecordsNode />
    <PageTitle />
    <PeriodField v-model="period" />
    <Parts
      v-if="figure"
      :key="`${node} ${period} ${figure}`"
      :node="node"
      :period="period"
      :figure="figure"
    />
    <Stale :as-of="data?.asOf" :refusal="refusal" @retry="load" />
    <template v-if="data">
      <p class="small quiet">{{ data.name }} · {{ t('records.asOf', { at: dayClock(data.asOf) }) }}</p>
      <section v-for="(ratios, group) in groups" :key="group" class="card stack">
        <h2>{{ t(`records.figures.${group}`) }}</h2>
        <p class="small quiet">{{ t(`records.figures.${group}Line`) }}</p>
        <FigureList :ratios="ratios" :node="data.node" :period="data.period" :as-of="data.asOf" />
      </section>
      <RouterLink
        class="button"
        :to="participation(data.node, data.period)"
        data-testid="figures-participation"
        >{{ t('records.figures.participation') }}</RouterLink
      >
      <RouterLink class="button" :to="`/stats/${data.node}`">{{ t('records.figures.roster') }}</RouterLink>
    </template>
  </div>
</template>
