<script setup lang="ts">
import { computed } from 'vue'
import type { TieKind } from '@/shared/api/schema'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNodeNotices } from '@/shared/live/useNodeNotices'
import Figure from '@/shared/pages/Figure.vue'
import { useGet } from '@/shared/reading/useGet'
import Choices from './Choices.vue'
import Frame from './Frame.vue'
import Handovers from './Handovers.vue'
import Holders from './Holders.vue'
import Places from './Places.vue'
import UnitGaps from './UnitGaps.vue'
import { useCoverageWords } from './useCoverageWords'
import { useQuery } from './useQuery'
import Workers from './Workers.vue'

/** Full-time workers by place, and the instructors and committee members who look after enterprises. */
const LISTS = ['people', 'missing', 'handovers', 'assigned', 'workers']
const KINDS: TieKind[] = ['instructor', 'committee']
const { t, count } = useFormat()
const { period } = useCoverageWords()
const node = useQuery('node')
const list = useQuery('list', 'people')
const { data, refusal, load } = useGet('/api/instructors', () => ({ node: node.value }))
useNodeNotices(() => (data.value ? [data.value.node] : []), ['coverage', 'offices'], load)

const lists = computed(() => LISTS.map((id) => ({ id, word: t(`coverage.list.${id}`) })))
const facts = (list: string) =>
  data.value?.mayName ? { query: { node: node.value || undefined, list } } : undefined
function tied(kind: TieKind) {
  const it = data.value?.ties.find((one) => one.kind === kind)
  return t(`coverage.tied.${kind}`, { people: count(it?.people ?? 0), n: count(it?.enterprises ?? 0) })
}
</script>

<template>
  <Frame :about="data">
    <template v-if="!data">
      <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
      <Loading v-else :rows="5" />
    </template>
    <template v-else>
      <RefusalNote :refusal="refusal" />
      <section class="card stack">
        <Figure :ratio="data.workers" :as-of="data.at" :to="facts('workers')"
          >· {{ t('coverage.short', { n: count(data.shortfall) }) }}</Figure
        >
        <Places :places="data.places" />
      </section>
      <section class="card stack">
        <Figure :ratio="data.visited" :as-of="data.at" :to="facts('assigned')"
          >· {{ period(data.period) }}</Figure
        >
        <div class="small">
          <p v-for="it in KINDS" :key="it">{{ tied(it) }}</p>
        </div>
      </section>
      <p v-if="!data.mayName" class="quiet">{{ t('coverage.figuresOnly') }}</p>
      <section v-else :key="data.node" class="card stack">
        <Choices v-model="list" :label="t('coverage.page.instructors')" :choices="lists" />
        <Workers v-if="list === 'workers'" :node="data.node" @changed="load" />
        <Handovers v-else-if="list === 'handovers'" :node="data.node" @changed="load" />
        <UnitGaps v-else-if="list === 'assigned'" :node="data.node" list="assigned" />
        <Holders v-else :node="data.node" :missing="list === 'missing'" @changed="load" />
      </section>
    </template>
  </Frame>
</template>
