<script setup lang="ts">
import { link } from '@/shared/api/http'

defineProps<{ gathering: string; paper: { media: string; name: string } }>()
</script>

<template>
  <a
    class="link"
    :href="link('/api/gatherings/{id}/papers/{file}', { id: gathering, file: paper.media })"
    download
    data-testid="paper"
    >{{ paper.name }}</a
  >
</template>
