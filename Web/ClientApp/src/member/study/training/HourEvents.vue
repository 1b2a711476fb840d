<script setup lang="ts">
import type { HourFigure } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** The events behind one figure of hours. `plain` leaves out the links, for an officer who decides a dispute. */
const props = defineProps<{ figure: HourFigure; plain?: boolean }>()
const { t, dayClock } = useFormat()
const path = (id: string) =>
  ['class', 'course'].includes(props.figure.kind) ? `/study/classes/${id}` : `/room/${id}`
</script>

<template>
  <ul class="stack small" data-testid="hour-events">
    <li v-if="!figure.events.length" class="quiet">{{ t(`training.hours.none.${figure.kind}`) }}</li>
    <li v-for="it in figure.events" :key="it.id + it.at" class="spread">
      <div>
        <span v-if="plain">{{ it.title }}</span>
        <RouterLink v-else class="link" :to="path(it.id)">{{ it.title }}</RouterLink>
        <p class="quiet">
          {{ dayClock(it.at)
          }}<template v-if="it.limit"> · {{ t(`training.hours.limits.${it.limit}`) }}</template>
        </p>
      </div>
      <span class="figure">{{ it.hours }}</span>
    </li>
    <li v-if="figure.adjustment" class="spread">
      <span>{{ t('training.hours.adjustment') }}</span>
      <span class="figure">{{ figure.adjustment > 0 ? '+' : '' }}{{ figure.adjustment }}</span>
    </li>
  </ul>
</template>
