<script setup lang="ts">
import { onMounted, shallowRef } from 'vue'
import Loading from '@/shared/components/Loading.vue'
import { useFormat } from '@/shared/format/useFormat'
import { readChats, saying, type ChatView } from './api'
import { useSavedRows } from '@/member/now/saved'

/** The last words of the smallest group: where one is most likely to be missed. */
const { t, dayClock } = useFormat()
const chat = shallowRef<ChatView | null>()
onMounted(
  async () =>
    (chat.value = await readChats().then(
      (it) => it.chats[0] ?? null,
      () => null,
    )),
)
useSavedRows('chat', () =>
  chat.value?.last.map((it) => ({ what: `${chat.value?.name} · ${it.name}`, line: saying(it, t) })),
)
</script>

<template>
  <Loading v-if="chat === undefined" :rows="4" />
  <RouterLink
    v-else-if="chat?.last.length"
    class="card stack"
    :to="`/chat/${chat.id}`"
    data-testid="today-chat"
  >
    <h2>{{ chat.name }}</h2>
    <span v-for="it in chat.last" :key="it.s" class="small">
      <b>{{ it.name }}</b> <time class="tiny quiet">{{ dayClock(it.at) }}</time>
      <span class="said">{{ saying(it, t) }}</span>
    </span>
  </RouterLink>
</template>

<style scoped>
.card {
  gap: 8px;
  text-decoration: none;
}
.said {
  display: -webkit-box;
  -webkit-line-clamp: 2;
  -webkit-box-orient: vertical;
  overflow: hidden;
}
</style>
