<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/shared/api/http'
import StateBlock from '@/shared/components/StateBlock.vue'
import HalfSelect from './HalfSelect.vue'
import Pager from './Pager.vue'
import { useView } from './pages'
import Reading from './Reading.vue'
import ScoreCard from './ScoreCard.vue'
import { useWords } from './useWords'

/** The scores that an office on the sector line gives by criteria of its own. */
const props = defineProps<{ id: string }>()
const { points } = useWords()
const [period, from] = [ref<string>(), ref(0)]
const { data, refusal, load } = useView(
  () => get('/api/nodes/{id}/sector-scores', { id: props.id, period: period.value, from: from.value }),
  { key: () => [period.value, from.value, props.id] },
)
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ $t('assessment.sector.title') }}</h1>
    <p class="quiet">{{ $t('assessment.sector.lead') }}</p>
    <Reading :refusal="refusal" :has="!!data" @retry="load" />
    <template v-if="data">
      <HalfSelect :model-value="data.period" @update:model-value="period = $event" />
      <StateBlock v-if="!data.total" class="card" :text="$t('assessment.sector.none')" />
      <details v-for="it in data.scores" :key="it.node" class="card fold" data-testid="sector-score">
        <summary>{{ it.name }} · {{ points(it.score.tenths) }}</summary>
        <ScoreCard
          :score="it.score"
          :node="it.node"
          :period="data.period"
          :as-of="data.asOf"
          :may-judge="data.mayJudge"
          :sector="id"
          bare
          @changed="load"
        />
      </details>
      <Pager v-model="from" :total="data.total" />
      <RouterLink class="button" :to="`/org/criteria?sector=${id}`">{{
        $t('assessment.sector.criteria')
      }}</RouterLink>
    </template>
  </div>
</template>
