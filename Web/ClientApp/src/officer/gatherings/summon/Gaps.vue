<script setup lang="ts">
import type { UnitGaps } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** Units that have nobody to send to a 书记联席会. */
defineProps<{ gaps: UnitGaps }>()
const FEW = 5
const { t, count } = useFormat()
</script>

<template>
  <details v-if="gaps.count" class="fold small" :open="gaps.count <= FEW" data-testid="unit-gaps">
    <summary>{{ t('summon.gaps', { n: count(gaps.count) }) }}</summary>
    <p class="quiet">{{ gaps.names.join(t('agenda.and')) }}{{ gaps.count > gaps.names.length ? '…' : '' }}</p>
  </details>
</template>
