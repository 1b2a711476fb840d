<script setup lang="ts">
import Loading from '@/shared/components/Loading.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import { useReader } from '@/shared/reading/useReader'
import { useOwn } from '@/shared/stores/own'
import { nameOf } from '@/shared/pages/people'
import { readChats, saying } from './api'

/** The chats of the member's branch and groups, each with its last words. A dot says that somebody has spoken since. */
const { t, dayClock } = useFormat()
const own = useOwn()
const { data: chats, refusal, load } = useReader(async () => (await readChats()).chats)
useNotice(['own'], () => void load())
</script>

<template>
  <Loading v-if="!chats && !refusal" :rows="3" />
  <section v-else-if="chats?.length" class="stack">
    <h2>{{ t('chat.title') }}</h2>
    <ul class="list">
      <li v-for="it in chats" :key="it.id">
        <RouterLink :to="`/chat/${it.id}`" data-testid="chat-row">
          <span class="spread">
            <b>{{ it.name }}</b>
            <span v-if="it.last.length" class="tiny quiet">{{ dayClock(it.last.at(-1)!.at) }}</span>
          </span>
          <span class="said small quiet">
            <i v-if="it.fresh && !own.muted.has(it.id)" :aria-label="t('chat.fresh')" role="img" />
            <template v-if="it.last.length">
              {{ nameOf(it.last.at(-1)!) }}：{{ saying(it.last.at(-1)!, t) }}
            </template>
            <template v-else>{{ t('chat.silent') }}</template>
          </span>
        </RouterLink>
      </li>
    </ul>
  </section>
</template>

<style scoped>
a {
  display: block;
  text-decoration: none;
}
.said {
  display: block;
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
i {
  display: inline-block;
  width: 8px;
  height: 8px;
  margin-right: 4px;
  border-radius: 50%;
  background: var(--ink);
}
</style>
