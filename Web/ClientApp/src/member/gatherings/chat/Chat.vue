<script setup lang="ts">
import { computed, defineAsyncComponent, onUnmounted, ref, shallowRef, watch } from 'vue'
import SharedLessons from '@/member/study/lessons/SharedLessons.vue'
import Composer from '@/member/gatherings/room/Composer.vue'
import Conversation from '@/member/gatherings/room/Conversation.vue'
import RulesGate from '@/member/gatherings/room/RulesGate.vue'
import { useRoom } from '@/member/gatherings/room/useRoom'
import { tellShown } from '@/shared/api/own'
import BarHeader from '@/shared/components/BarHeader.vue'
import ConnectionLine from '@/shared/components/ConnectionLine.vue'
import Icon from '@/shared/components/Icon.vue'
import Loading from '@/shared/components/Loading.vue'
import MuteButton from '@/shared/components/MuteButton.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useWide } from '@/shared/components/useWide'
import { useCommand } from '@/shared/forms/useCommand'
import type { RoomMessage } from '@/shared/live/roomItem'
import { useRead } from '@/shared/live/useRead'
import { useSession } from '@/shared/stores/session'
import Extras from './Extras.vue'
import FlagsLine from './FlagsLine.vue'
import Notices from './Notices.vue'

/** The chat of a branch or group: a room that is always open. */
const props = defineProps<{ id: string; at?: string }>()
const FilesSheet = defineAsyncComponent(() => import('./FilesSheet.vue'))
const SHOWN_MS = 3_000
const wide = useWide(768)
const room = useRoom(props.id)
const { phase, brief, seat, meMuted, officer } = room
const replyTo = shallowRef<RoomMessage>()
const files = ref(false)
const extras = ref<{ good?: boolean; until?: number }>({})
const home = computed(() => `/branch/${brief.value?.node ?? ''}`)

const { refusal, submit: react } = useCommand(async (seq: number, emoji: string) => {
  await room.react(seq, emoji)
})
function sent() {
  replyTo.value = undefined
  extras.value = {}
}

/** The member's other devices, and the lists, know how far it was read. */
const last = computed(() => room.items.value.findLast((it) => it.kind === 'message')?.seq ?? 0)
let told = 0
let timer: ReturnType<typeof setTimeout> | undefined
function shown() {
  clearTimeout(timer)
  timer = undefined
  if (last.value <= told || document.visibilityState !== 'visible') return
  told = last.value
  void tellShown(props.id, told).catch(() => undefined)
}
watch(last, () => (timer ??= setTimeout(shown, SHOWN_MS)))
useRead(props.id)
onUnmounted(shown)
const session = useSession()
</script>

<template>
  <div class="chat">
    <BarHeader :back="home" :title="brief?.topic ?? $t('chat.title')" testid="chat-back">
      <template #end>
        <MuteButton :place="id" :bare="!wide" />
        <button
          type="button"
          class="icon"
          :aria-label="$t('chat.files')"
          data-testid="chat-files"
          @click="files = true"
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
      <Notices :room="room" @react="react" />
      <SharedLessons v-if="session.has('study')" :chat="id" />
      <Conversation
        v-model:reply-to="replyTo"
        :room="room"
        :at="Number(at)"
        may-reply
        @refused="refusal = $event"
      />
      <footer>
        <RefusalNote :refusal="refusal" />
        <p v-if="meMuted" class="notice" role="status">
          {{ $t('room.muted') }}
          <b v-if="seat?.whyMuted">{{ $t('room.whyMuted', { reason: seat.whyMuted }) }}</b>
        </p>
        <RulesGate v-else-if="room.mustAccept.value" :room="room" />
        <template v-else>
          <Extras v-model="extras" :officer="officer" />
          <Composer
            :gathering="id"
            :room="room"
            :reply-to="replyTo"
            :slow-until="room.slowUntil.value"
            :also="extras"
            @sent="sent"
            @cancel-reply="replyTo = undefined"
          />
        </template>
      </footer>
    </template>
    <FilesSheet v-if="files" :id="id" @close="files = false" />
  </div>
</template>

<style scoped>
.chat {
  display: flex;
  flex-direction: column;
  height: 100%;
}
.waiting {
  flex: 1;
  padding: 16px;
}
footer {
  flex: none;
  padding: 8px 8px calc(8px + env(safe-area-inset-bottom));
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
