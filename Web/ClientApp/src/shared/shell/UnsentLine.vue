<script setup lang="ts">
import { computed } from 'vue'
import { isConsultation, talkPath } from '@/shared/live/ids'
import { useLive } from '@/shared/stores/live'

/** Only somebody inside a room can post there, so what waits for a room that was left leads back to it. */
const live = useLive()
const waiting = computed(() =>
  live.outgoing.filter((it) => it.state === 'queued' && !isConsultation(it.gathering)),
)
</script>

<template>
  <p v-if="waiting[0]" class="small spread" role="status" data-testid="unsent-line">
    {{ $t('live.unsent', { n: waiting.length }) }}
    <RouterLink class="link" :to="talkPath(waiting[0].gathering)">{{ $t('live.goBack') }}</RouterLink>
  </p>
</template>

<style scoped>
p {
  padding: 4px 16px;
  background: var(--ochre-soft);
  color: var(--ochre);
}
</style>
