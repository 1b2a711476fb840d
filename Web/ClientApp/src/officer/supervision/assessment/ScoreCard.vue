<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { post } from '@/shared/api/http'
import type { CriterionScore, Score } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import Figure from '@/shared/pages/Figure.vue'
import { factsOf } from './pages'
import StepSheet from './StepSheet.vue'
import { useWords } from './useWords'

/** A score with each of its criteria, and the figures or the judgement behind each. */
const props = defineProps<{
  score: Score
  node: string
  period: string
  asOf: number
  mayJudge?: boolean
  sector?: string
  bare?: boolean
}>()
const emit = defineEmits<{ changed: [] }>()
const { t, date, dayClock } = useFormat()
const { criterion, points } = useWords()
const judging = shallowRef<CriterionScore>()
const given = ref<number>()

function open(it: CriterionScore) {
  judging.value = it
  given.value = it.judgement?.score
}
const judge = (fact: string) =>
  post(
    '/api/nodes/{id}/assessment/judgements',
    {
      period: props.period,
      criterion: judging.value!.name,
      version: judging.value!.judgement?.version ?? 0,
      score: given.value!,
      fact,
      sector: props.sector,
    },
    { id: props.node },
  )
</script>

<template>
  <div class="stack">
    <p>
      <b class="figure" data-testid="score">{{ points(score.tenths) }}</b>
      <span class="quiet sum">{{
        t('assessment.pointsOf', { earned: Number(score.earned.toFixed(3)), base: score.base })
      }}</span>
    </p>
    <p class="small quiet">{{ t('assessment.formula', { at: dayClock(asOf) }) }}</p>
    <ul class="list">
      <li v-for="it in score.criteria" :key="it.name" class="criterion" data-testid="criterion">
        <div class="spread">
          <h3>
            {{ criterion(it.name) }}
            <span class="small quiet">{{ t('assessment.weight', { n: it.weight }) }}</span>
          </h3>
          <b>{{ points(it.tenths) }}</b>
        </div>
        <Figure
          v-for="ratio in it.figures"
          :key="ratio.definition"
          class="small"
          :ratio="ratio"
          :as-of="asOf"
          :to="
            bare
              ? `/org/figures?node=${node}&period=${period}`
              : factsOf(ratio.definition, node, period.slice(0, 4))
          "
        />
        <p v-if="it.judgement" class="small">
          {{ it.judgement.fact }}
          <span class="quiet">{{ it.judgement.byName }} {{ date(it.judgement.at) }}</span>
        </p>
        <p v-if="it.tenths === undefined" class="small quiet">
          {{ t(it.figures.length ? 'assessment.unmeasured' : 'assessment.unjudged') }}
        </p>
        <p v-if="mayJudge && !it.figures.length">
          <button type="button" class="button slim" data-testid="judge" @click="open(it)">
            {{ t('assessment.judge') }}<span class="sr-only">{{ criterion(it.name) }}</span>
          </button>
        </p>
      </li>
    </ul>
    <StepSheet
      v-if="judging"
      :title="criterion(judging.name)"
      :confirm="t('act.save')"
      :ask="t('assessment.fact')"
      :run="judge"
      @close="judging = undefined"
      @changed="emit('changed')"
    >
      <Field
        v-model="given"
        :label="t('assessment.score')"
        type="number"
        min="0"
        max="100"
        testid="judge-score"
      />
    </StepSheet>
  </div>
</template>

<style scoped>
b.figure {
  font-size: 1.875rem;
}
.sum {
  margin-left: 12px;
}
.criterion {
  display: grid;
  gap: 4px;
}
.criterion b {
  flex: none;
}
h3 span {
  font-weight: 400;
  white-space: nowrap;
}
.criterion :deep(.figure) {
  font-size: inherit;
  font-weight: 400;
}
</style>
