<script setup lang="ts">
import type { OpinionView } from '@/shared/api/schema'
import Bar from '@/shared/components/Bar.vue'
import { useFormat } from '@/shared/format/useFormat'
import ReplyNote from './ReplyNote.vue'
import { useRoundWords } from './useRoundWords'

/** An opinion with its counts and its reply. The slots hold what an officer can do with it. */
defineProps<{ opinion: OpinionView }>()
const { t } = useFormat()
const { ofOpinion } = useRoundWords()
</script>

<template>
  <li class="card opinion" data-testid="opinion">
    <p v-if="opinion.text" class="text" data-testid="opinion-said">{{ opinion.text }}</p>
    <div v-if="opinion.hidden" class="small quiet" data-testid="opinion-hidden">
      <p>{{ t('rounds.hidden.why', { why: opinion.hidden.why }) }}</p>
      <p v-if="opinion.hidden.dispute != null">
        {{ t('rounds.hidden.disputed') }} {{ opinion.hidden.dispute }}
      </p>
      <p v-if="opinion.hidden.upheld">{{ t('rounds.hidden.upheld', { why: opinion.hidden.upheld }) }}</p>
    </div>
    <div class="facts">
      <Bar v-if="opinion.judged" :share="(opinion.agreed ?? 0) / opinion.judged" />
      <span class="tiny quiet" data-testid="opinion-counts">{{ ofOpinion(opinion) }}</span>
      <slot />
    </div>
    <ReplyNote v-if="opinion.reply" :reply="opinion.reply" />
    <details v-if="opinion.merged.length" data-testid="opinion-merged">
      <summary class="small quiet">{{ t('rounds.merged', { n: opinion.merged.length }) }}</summary>
      <p v-for="it in opinion.merged" :key="it.id" class="spread small">
        <span>{{ it.text }} <span class="tiny quiet">{{ ofOpinion(it) }}</span></span>
        <slot name="merged" :merged="it" />
      </p>
    </details>
    <slot name="below" />
  </li>
</template>

<style scoped>
.opinion {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 6px;
  padding: 12px 16px;
}
.facts {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 10px;
}
.facts > .bar {
  flex: 0 0 100%;
}
.facts > .tiny {
  flex: 1 1 10rem;
}
summary {
  padding-block: 0.6rem;
  cursor: pointer;
}
@media (min-width: 1200px) {
  .text {
    font-weight: 600;
  }
  .facts > .bar {
    flex-basis: 10rem;
  }
}
</style>
