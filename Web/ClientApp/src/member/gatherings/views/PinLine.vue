<script setup lang="ts">
import { computed } from 'vue'
import type { MessageActions } from '@/member/gatherings/room/messageActions'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import type { RoomMessage } from '@/shared/live/roomItem'
import { kept } from '@/member/gatherings/room/useScroll'

/** The pins outside 重点. Where 重点 shows them all, the latest is enough. */
const props = defineProps<{ room: RoomView; on: MessageActions }>()
const { version, proceedings, session, hasViews } = props.room
const pins = computed<RoomMessage[]>((was) => {
  void version.value
  const held = (proceedings.value.pins ?? [])
    .flatMap((seq) => session.log.find(seq) ?? [])
    .filter((it) => !it.hidden)
  return kept(was, held.slice(hasViews.value ? -1 : 0).reverse())
})
</script>

<template>
  <button
    v-for="it in pins"
    :key="it.seq"
    type="button"
    class="pin small"
    data-testid="room-pin"
    @click="on.replies(it.seq)"
  >
    <span class="tag">{{ $t('views.why.pin') }}</span>
    <span class="words">{{
      it.text || it.file?.name || $t(it.clip ? `room.${it.clip.kind}` : 'room.picture')
    }}</span>
  </button>
</template>

<style scoped>
.pin {
  flex: none;
  display: flex;
  align-items: center;
  gap: 8px;
  min-height: 44px;
  padding: 0 12px;
  border-bottom: 1px solid var(--line);
  background: var(--surface);
}
.words {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
</style>
