<script setup lang="ts">
import type { CaseAnswer, CaseKind } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { useCaseWords } from './useCaseWords'

/** One version of an answer. */
defineProps<{ answer: CaseAnswer; kind: CaseKind }>()
const { t, date } = useFormat()
const { kindWord } = useCaseWords()
</script>

<template>
  <div class="stack">
    <h3 v-if="answer.outcome" data-testid="answer-outcome">
      {{ kindWord(kind, 'outcomes', answer.outcome) }}
    </h3>
    <dl>
      <template v-if="answer.day">
        <dt class="small quiet">{{ t('cases.answer.day') }}</dt>
        <dd data-testid="answer-promised">{{ date(answer.day) }}</dd>
      </template>
      <template v-for="it in ['decision', 'findings', 'rule', 'remedy'] as const" :key="it">
        <dt v-if="answer[it]" class="small quiet">{{ t(`cases.answer.${it}`) }}</dt>
        <dd v-if="answer[it]">{{ answer[it] }}</dd>
      </template>
    </dl>
    <p class="small quiet">
      {{
        t('cases.answer.by', {
          name: answer.officerName || t('common.withheld'),
          node: answer.nodeName,
          day: date(answer.at),
          n: answer.version,
        })
      }}
    </p>
  </div>
</template>

<style scoped>
dd {
  margin: 0 0 8px;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
