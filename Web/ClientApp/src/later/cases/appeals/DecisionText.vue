<script setup lang="ts">
import type { Decision } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { titleOf } from './titleOf'

defineProps<{ decision: Decision; bodyName: string }>()
const { t, date } = useFormat()
</script>

<template>
  <div>
    <h3>{{ titleOf(decision) }}</h3>
    <p class="small quiet">{{ t('appeals.made', { body: bodyName, day: date(decision.at) }) }}</p>
    <p v-if="decision.reason" class="small">{{ t('appeals.reason', { reason: decision.reason }) }}</p>
  </div>
</template>
