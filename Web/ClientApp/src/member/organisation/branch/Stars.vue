<script setup lang="ts">
import { get } from '@/shared/api/http'
import { useNotice } from '@/shared/live/useNotice'
import StarRow from '@/shared/pages/StarRow.vue'
import { useReader } from '@/shared/reading/useReader'

/** Everybody sees the stars. For officers they lead to the score. */
const props = defineProps<{ id: string }>()
const { data, load } = useReader(
  async () => (props.id.startsWith('b-') ? get('/api/nodes/{id}/stars', { id: props.id }) : undefined),
  { key: () => props.id },
)
useNotice(['organisation'], load, () => props.id)
</script>

<template>
  <p v-if="data?.stars">
    <RouterLink v-if="data.readsScore" class="link" :to="`/org/assessment/${id}`"
      ><StarRow :stars="data.stars"
    /></RouterLink>
    <StarRow v-else :stars="data.stars" />
  </p>
</template>
