<script setup lang="ts">
import { computed, defineAsyncComponent, ref, shallowRef } from 'vue'
import SharedLessons from '@/member/study/lessons/SharedLessons.vue'
import Composer from '@/member/gatherings/room/Composer.vue'
import Conversation from '@/member/gatherings/room/Conversation.vue'
import RulesGate from '@/member/gatherings/room/RulesGate.vue'
import { useRoom } from '@/member/gatherings/room/useRoom'
import BarHeader from '@/shared/components/BarHeader.vue'
import ConnectionLine from '@/shared/components/ConnectionLine.vue'
import Icon from '@/shared/components/Icon.vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useCommand } from '@/shared/forms/useCommand'
import type { RoomMessage } from '@/shared/live/roomItem'
import { useSession } from '@/shared/stores/session'
import { useUnread } from '@/shared/stores/unread'
import Extras from './Extras.vue'
import FlagsLine from './FlagsLine.vue'
import Notices from './Notices.vue'
import { useReadMark } from './useReadMark'

/** The chat of a branch or group: a room that is always open. */
const props = defineProps<{ id: string; at?: string }>()
const MenuSheet = defineAsyncComponent(() => import('./MenuSheet.vue'))
const SearchSheet = defineAsyncComponent(() => import('./SearchSheet.vue'))
const session = useSession()
const unread = useUnread()
const room = useRoom(props.id)
const { phase, brief, seat, meMuted, officer } = room
const replyTo = shallowRef<RoomMessage>()
const sheet = ref<'menu' | 'search'>()
const conversation = ref<{ leadTo: (seq: number) => unknown }>()
const { missed, see } = useReadMark(room)
const people = computed(() => unread.of(props.id)?.people)
const extras = ref<{ good?: boolean; until?: number }>({})
const home = computed(() => `/branch/${brief.value?.node ?? ''}`)

const { refusal, submit: react } = useCommand(async (seq: number, emoji: string) => {
  await room.react(seq, emoji)
})
function sent() {
  replyTo.value = undefined
  extras.value = {}
}

function show(seq: number) {
  sheet.value = undefined
  conversation.value?.leadTo(seq)
}
</script>

<template>
  <div class="chat">
    <BarHeader
      :back="home"
      :title="
        brief && people
          ? $t('chat.named', { name: brief.topic, n: people })
          : (brief?.topic ?? $t('chat.title'))
      "
      testid="chat-back"
    >
      <template v-if="brief && phase !== 'refused'" #end>
        <button
          type="button"
          class="icon"
          :aria-label="$t('chat.search')"
          data-testid="chat-search"
          @click="sheet = 'search'"
        >
          <Icon name="search" />
        </button>
        <button
          type="button"
          class="icon"
          :aria-label="$t('chat.menu')"
          data-testid="chat-menu"
          @click="sheet = 'menu'"
        >
          <Icon name="list" />
        </button>
      </template>
    </BarHeader>
    <ConnectionLine :behind="room.behind.value" :catching-up="phase === 'catchingUp'" />
    <StateBlock
      v-if="phase === 'refused'"
      :title="$t('chat.refused')"
      :refusal="room.refusal.value"
      retry
      @retry="room.session.join(true)"
    />
    <div v-else-if="!brief" class="waiting"><Loading :rows="6" /></div>
    <template v-else>
      <FlagsLine v-if="officer" :room="room" />
      <Notices :room="room" @react="react">
        <SharedLessons v-if="session.has('study')" :chat="id" />
      </Notices>
      <Conversation
        ref="conversation"
        v-model:reply-to="replyTo"
        :room="room"
        :at="Number(at)"
        :missed="missed"
        may-reply
        @seen="see"
        @refused="refusal = $event"
      />
      <footer>
        <RefusalNote :refusal="refusal" />
        <p v-if="meMuted" class="notice" role="status">
          {{ $t('room.muted') }}
          <b v-if="seat?.whyMuted">{{ $t('room.whyMuted', { reason: seat.whyMuted }) }}</b>
        </p>
        <RulesGate v-else-if="room.mustAccept.value" :room="room" />
        <Composer
          v-else
          :gathering="id"
          :room="room"
          :reply-to="replyTo"
          :slow-until="room.slowUntil.value"
          :also="extras"
          @sent="sent"
          @cancel-reply="replyTo = undefined"
        >
          <template #tools><Extras v-model="extras" :officer="officer" /></template>
        </Composer>
      </footer>
    </template>
    <component
      :is="sheet === 'menu' ? MenuSheet : SearchSheet"
      v-if="sheet"
      :room="room"
      @found="show"
      @close="sheet = undefined"
    />
  </div>
</template>

<style scoped>
.chat {
  display: flex;
  flex-direction: column;
  height: 100%;
}
.chat > header {
  min-height: 48px;
  padding: env(safe-area-inset-top) 4px 0;
}
.chat > header :deep(.name) {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.waiting {
  flex: 1;
  padding: 16px;
}
footer {
  flex: none;
  padding: 4px 4px calc(4px + env(safe-area-inset-bottom));
  border-top: 1px solid var(--line);
  background: var(--surface);
}
.notice {
  padding: 4px;
  color: var(--ink-2);
  text-align: center;
}
@media (min-width: 768px) {
  .chat {
    background: var(--surface);
  }
  footer {
    padding: 12px 28px 20px;
    border: 0;
    background: none;
  }
}
</style>
