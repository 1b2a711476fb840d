<script setup lang="ts">
import { computed } from 'vue'
import OutboxRow from '@/member/gatherings/room/OutboxRow.vue'
import UnsentDraft from '@/member/gatherings/room/UnsentDraft.vue'
import { groupPlace, hallOf } from '@/shared/live/ids'
import { useLive } from '@/shared/stores/live'
import { summaryPlace } from './useSummary'

/** What was meant for a group that has ended. It can be copied, and never goes to the hall by itself. */
const props = defineProps<{ hall: string }>()
const live = useLive()
const unsent = computed(() => live.outgoing.filter((it) => !it.seq && hallOf(it.gathering) === props.hall))
</script>

<template>
  <div class="stack">
    <OutboxRow v-for="it in unsent" :key="it.clientId" :item="it" over />
    <UnsentDraft :place="groupPlace(hall)" />
    <UnsentDraft :place="summaryPlace(hall)" />
  </div>
</template>

<style scoped>
div {
  max-height: 30vh;
  overflow-y: auto;
}
</style>
