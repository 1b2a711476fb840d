<script setup lang="ts">
import { computed } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { useFormat } from '@/shared/format/useFormat'
import { useNow } from '@/shared/live/clock'
import { nameOf } from '@/shared/pages/people'

/** What stays on top until its date. Who has read it says so with one tap; nobody sees who has not. */
const props = defineProps<{ room: RoomView }>()
const emit = defineEmits<{ react: [seq: number, emoji: string] }>()
const RECEIVED = '收到'
const { t, day } = useFormat()
const now = useNow()
const shown = computed(() =>
  props.room.notices.value.filter((it) => !it.hidden && (it.until ?? 0) > now.value).reverse(),
)
const countOf = (seq: number) =>
  props.room.notices.value.find((it) => it.seq === seq)?.reactions.find((it) => it.emoji === RECEIVED)?.count
</script>

<template>
  <ul v-if="shown.length" :aria-label="t('chat.notice')">
    <li v-for="it in shown" :key="it.seq" data-testid="chat-notice">
      <div>
        <p class="tiny quiet">{{ t('chat.noticeBy', { name: nameOf(it), d: day(it.until!) }) }}</p>
        <p class="text">{{ it.text || it.file?.name || t('room.picture') }}</p>
      </div>
      <button
        type="button"
        class="button soft slim"
        :aria-pressed="room.reacted.has(it.seq + RECEIVED)"
        data-testid="chat-received"
        @click="emit('react', it.seq, RECEIVED)"
      >
        {{ t('chat.received') }}<b v-if="countOf(it.seq)">{{ countOf(it.seq) }}</b>
      </button>
    </li>
  </ul>
</template>

<style scoped>
ul {
  flex: none;
  max-height: 30%;
  overflow-y: auto;
  border-bottom: 1px solid var(--line);
  background: var(--surface);
}
li {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: center;
  gap: 4px 12px;
  padding: 8px 12px;
}
li + li {
  border-top: 1px solid var(--line);
}
/* On a phone the words have the whole width, below the button. */
li > div {
  display: contents;
}
.text {
  grid-area: 2 / 1 / auto / -1;
  max-width: 40em;
  white-space: pre-line;
}
@media (min-width: 768px) {
  li {
    max-width: 816px;
    margin: 0 auto;
    padding-inline: 28px;
  }
  li > div {
    display: block;
  }
}
</style>
