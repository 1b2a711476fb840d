<script setup lang="ts">
import type { Amendment } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { AMENDMENTS, EARLIER, LABELS } from './amendments'
import HistoryEntry from './HistoryEntry.vue'

/** What was corrected or taken back, by whom and why. `named`: each line says which thing it is about. */
defineProps<{ lines?: Amendment[]; named?: boolean }>()
const { say, date } = useFormat()

function notesOf(it: Amendment) {
  const word = EARLIER[it.word]
  const before = [word && say(word), it.was].filter(Boolean).join(' · ')
  return [
    it.reason,
    it.confirmedByName && say(LABELS.confirmed) + it.confirmedByName,
    before && say(LABELS.was) + before,
  ]
}
</script>

<template>
  <HistoryEntry
    v-for="(it, nth) in lines"
    :key="nth"
    class="small"
    data-testid="amendment"
    :what="[say(AMENDMENTS[it.kind]), named && it.what].filter(Boolean).join(' · ')"
    :made="[it.byName, date(it.at)].filter(Boolean).join(' · ')"
    :state="it.takenBackAt ? say(LABELS.takenBack) : undefined"
    :notes="notesOf(it)"
  />
</template>
