<script setup lang="ts">
import type { Refusal } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'

/** Reading again has failed: says why, and of when the figures on the page are. */
defineProps<{ refusal?: Refusal; asOf: number }>()
const { t, say, dayClock } = useFormat()
</script>

<template>
  <p v-if="refusal" class="small" role="status">
    {{ say(refusal) }} {{ t('year.stale', { t: dayClock(asOf) }) }}
  </p>
</template>
