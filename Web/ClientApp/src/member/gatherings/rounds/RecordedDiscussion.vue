<script setup lang="ts">
import type { Discussion } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import AskedQuestions from './AskedQuestions.vue'
import { useRoundWords } from './useRoundWords'

/** Rounds and questions as one version of the minutes has them. */
defineProps<{ gathering: string; discussion: Discussion }>()
const MAX_MERGED = 10
const { t, count } = useFormat()
const { ofRound, ofOpinion, ofPromise } = useRoundWords()
</script>

<template>
  <div class="stack recorded">
    <section v-for="round in discussion.rounds" :key="round.number" class="stack" data-testid="minutes-round">
      <h3>{{ t('rounds.heading', { question: round.question }) }}</h3>
      <p class="small quiet">
        {{ ofRound(round) }}{{ round.hidden ? ` · ${t('rounds.list.hidden', { n: round.hidden })}` : '' }}
        <br />{{ t('rounds.sample') }}
      </p>
      <div v-for="it in round.opinions" :key="it.id" class="opinion" data-testid="minutes-opinion">
        <p v-if="it.hidden" class="quiet">{{ t('rounds.hidden.why', { why: it.hidden.why }) }}</p>
        <p v-else>
          {{ it.place ? `${it.place}. ` : '' }}{{ it.text }}
          <span class="small quiet">{{ ofOpinion(it) }}</span>
        </p>
        <p v-for="merged in it.merged.slice(0, MAX_MERGED)" :key="merged.id" class="small quiet">
          {{ t('rounds.mergedOne') }} {{ merged.text }} {{ ofOpinion(merged) }}
        </p>
        <p v-if="it.reply && it.reply.kind !== 'withdrawn'">
          <b>{{ t(`rounds.reply.${it.reply.kind}`) }}</b> {{ it.reply.text }} {{ ofPromise(it.reply) }}
        </p>
      </div>
    </section>
    <section v-if="discussion.questions.length" class="stack" data-testid="minutes-questions">
      <h3>{{ t('rounds.questions.title', { n: count(discussion.questionsAsked) }) }}</h3>
      <AskedQuestions :discussion="discussion" />
    </section>
    <RouterLink class="link small" :to="`/discussion/${gathering}`" data-testid="minutes-discussion">{{
      t('rounds.toPage')
    }}</RouterLink>
  </div>
</template>

<style scoped>
h3 {
  break-after: avoid;
}
.opinion {
  padding-left: 12px;
  border-left: 2px solid var(--edge);
  break-inside: avoid;
}
@media print {
  .recorded,
  section {
    display: block;
  }
  section > * {
    margin-top: 8px;
  }
  .link {
    display: none;
  }
}
</style>
