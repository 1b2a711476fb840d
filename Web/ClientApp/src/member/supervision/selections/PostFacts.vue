<script setup lang="ts">
import type { SelectionPost } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** What the public page says of a post. */
defineProps<{ post: SelectionPost }>()
const { t, date } = useFormat()
</script>

<template>
  <p class="small quiet">{{ post.enterprise }} · {{ post.organisation }}</p>
  <p class="text">{{ post.text }}</p>
  <p class="small quiet">
    {{ t('selections.public', { from: date(post.at), to: date(post.closesAt - 1) }) }}
    {{ t(post.onPaper ? 'selections.onPaper' : 'selections.online', { mark: post.passMark }) }}
  </p>
</template>

<style scoped>
.text {
  white-space: pre-line;
  overflow-wrap: anywhere;
}
</style>
