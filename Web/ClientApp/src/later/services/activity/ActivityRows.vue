<script setup lang="ts">
import type { ActivityBrief } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { statusOf } from './status'
import RowLink from '../RowLink.vue'

defineProps<{ activities: ActivityBrief[] }>()
const { t, dayClock } = useFormat()
const facts = (it: ActivityBrief) => [
  t(`activity.kinds.${it.kind}`),
  dayClock(it.startsAt),
  ...(it.state === 'open'
    ? [t('activity.taken', { n: it.taken, of: it.places }), ...it.hosts]
    : [it.nodeName]),
]
</script>

<template>
  <ul class="list">
    <li v-for="it in activities" :key="it.id">
      <p class="spread">
        <RowLink :to="`/activities/all/${it.id}`" data-testid="activity-link">{{ it.title }}</RowLink>
        <span v-if="it.placed !== undefined && it.state === 'open'" class="tag ink">{{
          t(it.placed ? 'activity.signedUp' : 'activity.waits')
        }}</span>
        <span v-else class="tag">{{ t(statusOf(it)) }}</span>
      </p>
      <p class="small quiet">{{ facts(it).join(' · ') }}</p>
    </li>
  </ul>
</template>
