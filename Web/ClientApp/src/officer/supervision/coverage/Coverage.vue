<script setup lang="ts">
import { computed } from 'vue'
import type { CoverageRow } from '@/shared/api/schema'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNodeNotices } from '@/shared/live/useNodeNotices'
import Figure from '@/shared/pages/Figure.vue'
import { useGet } from '@/shared/reading/useGet'
import BranchGaps from './BranchGaps.vue'
import Choices from './Choices.vue'
import Frame from './Frame.vue'
import MemberGaps from './MemberGaps.vue'
import UnitGaps from './UnitGaps.vue'
import { useCoverageWords } from './useCoverageWords'
import { useQuery } from './useQuery'

/** Coverage for each kind of unit, and the lists of what it lacks. */
const { t, count } = useFormat()
const { period } = useCoverageWords()
const node = useQuery('node')
const list = useQuery('list', 'a')
const kind = useQuery('kind', 'all')
const { data, refusal, load } = useGet('/api/coverage', () => ({ node: node.value }))
useNodeNotices(() => (data.value ? [data.value.node] : []), ['coverage', 'duties'], load)

const kindOf = (it: CoverageRow) => it.kind ?? (it.large ? 'large' : 'all')
const kinds = computed(() =>
  (data.value?.rows ?? []).map((it) => ({
    id: kindOf(it),
    word: `${t(`coverage.kind.${kindOf(it)}`)} ${count(it.covered.denominator)}`,
  })),
)
const row = computed(() => data.value?.rows.find((it) => kindOf(it) === kind.value) ?? data.value?.rows[0])
const lists = computed(() => {
  const { covered, effective, work } = row.value!
  const sizes: Record<string, number> = {
    a: covered.denominator - covered.numerator,
    b: work.denominator - work.numerator,
    branches: data.value!.gaps.branches,
    c: data.value!.gaps.c,
    ...(list.value === 'covered' && { covered: covered.numerator }),
    ...(list.value === 'effective' && { effective: effective.numerator }),
  }
  return Object.entries(sizes).map(([id, n]) => ({ id, word: `${t(`coverage.list.${id}`)} ${count(n)}` }))
})
const shown = computed(() => (lists.value.some((it) => it.id === list.value) ? list.value : 'a'))
const facts = (list: string) =>
  data.value?.mayName ? { query: { node: node.value || undefined, kind: kind.value, list } } : undefined
</script>

<template>
  <Frame :about="data">
    <template v-if="!data || !row">
      <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
      <Loading v-else :rows="5" />
    </template>
    <template v-else>
      <RefusalNote :refusal="refusal" />
      <section class="card stack">
        <Choices v-model="kind" :label="t('coverage.kindLabel')" :choices="kinds" />
        <Figure :ratio="row.covered" :as-of="data.at" :to="facts('covered')" />
        <Figure :ratio="row.effective" :as-of="data.at" :to="facts('effective')"
          >· {{ period(data.quarter) }}</Figure
        >
        <Figure :ratio="row.work" :as-of="data.at" :to="facts('b')" />
      </section>
      <section class="card stack">
        <h2>{{ t('coverage.gaps') }}</h2>
        <p data-testid="gap-total">{{ t('coverage.gapTotal', { n: count(data.gaps.enterprises) }) }}</p>
        <Choices v-model="list" :label="t('coverage.gaps')" :choices="lists" />
        <p class="small quiet">{{ t(`coverage.about.${shown}`, { period: period(data.quarter) }) }}</p>
        <p v-if="!data.mayName" class="quiet">{{ t('coverage.figuresOnly') }}</p>
        <BranchGaps v-else-if="shown === 'branches'" :key="`b ${data.node}`" :node="data.node" />
        <MemberGaps v-else-if="shown === 'c'" :key="`c ${data.node}`" :node="data.node" />
        <UnitGaps
          v-else
          :node="data.node"
          :list="shown"
          :kind="row.kind"
          :large="row.large"
          @changed="load"
        />
      </section>
    </template>
  </Frame>
</template>
