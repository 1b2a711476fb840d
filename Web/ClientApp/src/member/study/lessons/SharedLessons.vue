<script setup lang="ts">
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import { useGet } from '@/shared/reading/useGet'
import { lessonPath } from './lesson'

/** At the top of a chat: the latest lessons that were passed on to this group or branch. */
const props = defineProps<{ chat: string }>()
const { t, dayOnly } = useFormat()
const { data: shares, load } = useGet('/api/chats/{id}/lessons', () => ({ id: props.chat }))
useNotice(['lesson'], load)
</script>

<template>
  <details v-if="shares?.length" class="fold small" data-testid="chat-lessons">
    <summary>{{ t('lessons.sharedHere', { n: shares.length }) }}</summary>
    <ul class="list">
      <li v-for="it in shares" :key="it.lesson">
        <RouterLink class="link" :to="lessonPath(it.lesson)">{{ it.title }}</RouterLink>
        <p class="tiny quiet">{{ t('lessons.sharedBy', { name: it.sharedBy }) }} · {{ dayOnly(it.at) }}</p>
      </li>
    </ul>
  </details>
</template>

<style scoped>
details {
  flex: none;
  max-height: 35dvh;
  padding: 0 16px;
  border-bottom: 1px solid var(--line);
  background: var(--surface);
  overflow-y: auto;
}
ul {
  padding-bottom: 12px;
}
</style>
