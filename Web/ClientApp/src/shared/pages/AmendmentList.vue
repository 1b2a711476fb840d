<script setup lang="ts">
import type { Amendment } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { AMENDMENTS, EARLIER, LABELS } from './amendments'

/** What was corrected or taken back, by whom and why. `named`: each line says which thing it is about. */
defineProps<{ lines?: Amendment[]; named?: boolean }>()
const { say, date } = useFormat()

function before(it: Amendment) {
  const word = EARLIER[it.word]
  return [word && say(word), it.was].filter(Boolean).join(' · ')
}
</script>

<template>
  <div v-for="(it, nth) in lines" :key="nth" class="small" data-testid="amendment">
    <p class="quiet">
      {{ [say(AMENDMENTS[it.kind]), named && it.what, it.byName, date(it.at)].filter(Boolean).join(' · ') }}
      <span v-if="it.takenBackAt" class="tag">{{ say(LABELS.takenBack) }}</span>
    </p>
    <p v-if="it.reason">{{ it.reason }}</p>
    <p v-if="it.confirmedByName" class="quiet">{{ say(LABELS.confirmed) }}{{ it.confirmedByName }}</p>
    <p v-if="before(it)" class="quiet">{{ say(LABELS.was) }}{{ before(it) }}</p>
  </div>
</template>

<style scoped>
p {
  white-space: pre-line;
  overflow-wrap: anywhere;
}
</style>
