<script setup lang="ts">
import VoteResult from '@/member/gatherings/votes/VoteResult.vue'
import type { MinutesItem } from '@/shared/api/schema'

/** The decisions and votes of an item. `computed` tells an editor that they can't be typed over. A table does not say whether there was a vote. */
defineProps<{ item?: MinutesItem; computed?: boolean; fromTable?: boolean }>()
</script>

<template>
  <div v-if="item && item.decisions.length + item.votes.length" class="outcomes" :class="{ computed }">
    <p v-for="it in item.decisions" :key="it.id" class="outcome lines">
      {{ fromTable ? it.text : $t('minutes.noted', { text: it.text }) }}
    </p>
    <VoteResult v-for="vote in item.votes" :key="vote.id" class="outcome" :vote="vote" plain />
    <p v-if="computed && item.votes.length" class="small quiet">{{ $t('minutes.record.counted') }}</p>
  </div>
</template>

<style scoped>
.outcomes > * + * {
  margin-top: 8px;
}
.computed {
  padding: 12px;
  background: var(--sunken);
  border-radius: var(--r-s);
}
.outcome {
  padding-left: 12px;
  border-left: 2px solid var(--edge);
  break-inside: avoid;
}
.outcome :deep(h3) {
  font-size: inherit;
}
.lines {
  white-space: pre-wrap;
}
</style>
