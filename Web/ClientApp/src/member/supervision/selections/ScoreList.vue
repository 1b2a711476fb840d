<script setup lang="ts">
import type { SelectionScore } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** A candidate's scores, each with its 有误 and the answer to it. The slot is for what can be done about one. */
defineProps<{ scores: SelectionScore[] }>()
const { t, dayOnly } = useFormat()
</script>

<template>
  <ul v-if="scores.length" class="stack">
    <li v-for="it in scores" :key="it.part" :data-testid="`score-${it.part}`">
      <div class="spread">
        <span>{{ t(`selections.parts.${it.part}`) }} <b>{{ it.score }}</b> / 100</span>
        <slot :score="it" />
      </div>
      <template v-if="it.dispute">
        <p class="small quiet">
          {{ t('selections.disputed', { was: it.dispute.was, text: it.dispute.text }) }}
        </p>
        <p class="small">
          {{
            it.dispute.answer
              ? t('selections.answered', { text: it.dispute.answer })
              : t('selections.answerBy', { day: dayOnly(it.dispute.dueAt - 1) })
          }}
        </p>
      </template>
    </li>
  </ul>
</template>
