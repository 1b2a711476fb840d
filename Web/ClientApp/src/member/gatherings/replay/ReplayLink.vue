<script setup lang="ts">
import { useGet } from '@/shared/reading/useGet'
import { positionText } from './timeline'

/** Shows nothing once the recording has expired or been withdrawn. */
const props = defineProps<{ id: string }>()
const { data } = useGet('/api/gatherings/{id}/replay', () => ({ id: props.id }))
</script>

<template>
  <RouterLink v-if="data" class="button soft slim" :to="`/replay/${id}`" data-testid="replay-open">
    {{ $t('replay.open', { length: positionText(data.length) }) }}
  </RouterLink>
</template>
