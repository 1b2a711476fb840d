<script setup lang="ts">
import { get } from '@/shared/api/http'
import { useLoaded } from '@/shared/pages/useLoaded'
import { positionText } from './timeline'

/** Shows nothing once the recording has expired or been withdrawn. */
const props = defineProps<{ id: string }>()
const { data } = useLoaded(() => get('/api/gatherings/{id}/replay', { id: props.id }))
</script>

<template>
  <RouterLink v-if="data" class="button soft slim" :to="`/replay/${id}`" data-testid="replay-open">
    {{ $t('replay.open', { length: positionText(data.length) }) }}
  </RouterLink>
</template>
