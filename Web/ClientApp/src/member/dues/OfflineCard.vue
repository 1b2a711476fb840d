<script setup lang="ts">
import { useFormat } from '@/shared/format/useFormat'
import { readSaved } from '@/member/now/saved'

/** The last known state, for a start without a network. */
const { t, dayClock } = useFormat()
const last = readSaved().dues
</script>

<template>
  <section v-if="last?.state" class="card" data-testid="dues-card" :data-state="last.state">
    <b>{{ t('dues.title') }} · {{ t(`dues.states.${last.state}`) }}</b>
    <p class="tiny quiet">{{ t('dues.asOf', { t: dayClock(last.at) }) }}</p>
  </section>
</template>
