<script setup lang="ts">
import type { Stint } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { hoursOf } from './hours'

defineProps<{ stint: Stint; named?: boolean }>()
const { t, date } = useFormat()
</script>

<template>
  <li class="stack" data-testid="stint">
    <div>
      <p class="spread">
        <b>{{ named ? `${stint.name} · ${stint.work}` : stint.work }}</b>
        <span class="tag" :class="{ pine: stint.state === 'confirmed' }">{{
          t(stint.counts ? 'volunteering.counts' : `volunteering.states.${stint.state}`)
        }}</span>
      </p>
      <p class="small quiet">
        {{ date(stint.day) }} · {{ t('volunteering.hours', { n: hoursOf(stint.minutes) }) }} ·
        {{ t(stint.frontLine ? 'volunteering.frontLine' : 'volunteering.otherWork') }} · {{ stint.hostName }}
      </p>
      <p v-if="stint.answer" class="small">{{ t('activity.because', { why: stint.answer }) }}</p>
    </div>
    <p class="row">
      <RouterLink
        v-if="stint.state === 'confirmed'"
        class="button slim"
        :to="`/activities/volunteering/${stint.id}`"
        data-testid="stint-certificate"
        >{{ t('volunteering.certificate.open') }}</RouterLink
      >
      <slot />
    </p>
  </li>
</template>
