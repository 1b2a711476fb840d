<script setup lang="ts">
import { onMounted, onUnmounted, shallowRef } from 'vue'
import Loading from '@/shared/components/Loading.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useLive } from '@/shared/stores/live'
import { readChats, saying, type ChatView } from './api'
import { useSaved } from '@/member/now/saved'

/** The last words of the smallest group: where one is most likely to be missed. */
const { t, dayClock } = useFormat()
const chat = shallowRef<ChatView | null>()
const failed = shallowRef(false)
const load = () =>
  readChats().then(
    (it) => (chat.value = it.chats[0] ?? null),
    () => (failed.value = true),
  )
onMounted(load)
onUnmounted(useLive().connection.on('notice', ({ kind }) => kind === 'virtual-branch' && void load()))
useSaved(
  'chat',
  () =>
    chat.value && {
      id: chat.value.id,
      rows: chat.value.last.map((it) => ({ what: `${chat.value?.name} · ${it.name}`, line: saying(it, t) })),
    },
)
</script>

<template>
  <Loading v-if="chat === undefined && !failed" :rows="4" />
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
