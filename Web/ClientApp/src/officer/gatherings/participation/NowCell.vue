<script setup lang="ts">
import { computed } from 'vue'
import type { LiveFigures, NodeKind } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { isAboveBranches } from './rows'

/** An organisation at this moment: its seats, or else who is meeting below it, or else who is online. The top row always says that. */
const props = defineProps<{ figures: LiveFigures; kind: NodeKind; isTop: boolean }>()
const { t, count } = useFormat()
const meeting = computed(
  () => (isAboveBranches(props.kind) && props.figures.meetingBranches) || props.figures.running,
)
</script>

<template>
  <span v-if="figures.seats" class="running" data-testid="participation-seats">
    {{ count(figures.seats.inside) }}/<wbr />{{ count(figures.seats.expected) }}
    <span class="sr-only">{{ t('participation.seated') }}</span>
  </span>
  <span v-else-if="meeting">{{ t('participation.meetingBelow', { n: count(meeting) }) }}</span>
  <span v-if="figures.online && (isTop || !(figures.seats || meeting))" class="online quiet">{{
    t('participation.online', { n: count(figures.online) })
  }}</span>
</template>

<style scoped>
.running {
  position: relative;
}
.online {
  display: block;
}
</style>
