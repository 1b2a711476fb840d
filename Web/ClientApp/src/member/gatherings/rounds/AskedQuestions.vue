<script setup lang="ts">
import type { Discussion } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { nameOf } from '@/shared/pages/people'

/** The questions that a record holds, with their answers. */
defineProps<{ discussion: Discussion }>()
const { t, count } = useFormat()
</script>

<template>
  <ul class="list">
    <li v-for="it in discussion.questions" :key="it.seq" data-testid="asked-question">
      <p>
        {{ it.text }}
        <span v-if="it.votes" class="tiny quiet">{{
          t('rounds.questions.votes', { n: count(it.votes) })
        }}</span>
      </p>
      <p v-if="it.answeredBy" class="small answer">
        {{
          t('rounds.questions.answer', {
            name: nameOf(it.answeredBy) || t('common.withheld'),
            text: it.answer ?? t('rounds.questions.spoken'),
          })
        }}
      </p>
      <p v-else class="small quiet">{{ t('rounds.questions.open') }}</p>
    </li>
  </ul>
</template>

<style scoped>
.answer {
  color: var(--pine);
  white-space: pre-wrap;
}
li {
  break-inside: avoid;
}
</style>
