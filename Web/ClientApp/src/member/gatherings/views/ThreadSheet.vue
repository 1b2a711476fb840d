<script setup lang="ts">
import { computed, ref } from 'vue'
import type { MessageActions } from '@/member/gatherings/room/messageActions'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { kept } from '@/member/gatherings/room/useScroll'
import { readLog } from '@/shared/api/gatherings'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'
import { useCommand } from '@/shared/forms/useCommand'
import type { RoomMessage } from '@/shared/live/roomItem'
import { heldMessages } from './held'
import MessageLines from './MessageLines.vue'

/** A message with its replies, above whatever was being read. */
const props = defineProps<{ room: RoomView; on: MessageActions; seq: number }>()
const emit = defineEmits<{ close: [] }>()
const PAGE = 100
const { id, session, version } = props.room
/** The last reply that was read, while more follow. */
const next = ref<number>()
const messages = computed<RoomMessage[]>((was) => {
  void version.value
  return kept(
    was,
    heldMessages(
      session.log,
      (it) => it.seq === props.seq || (it.to === props.seq && it.seq <= (next.value ?? Infinity)),
    ),
  )
})
const replies = computed(() => (void version.value, session.log.find(props.seq)?.replies ?? 0))
// The bar of a held message would lie behind the sheet.
const inSheet: MessageActions = { ...props.on, act: (message) => props.on.act(message) }

const {
  busy,
  refusal,
  submit: load,
} = useCommand(async () => {
  if (!session.log.find(props.seq)) {
    const page = await readLog(id, props.seq - 1, 1)
    session.keep({ ...page, entries: page.entries.filter((it) => it.s === props.seq && it.k === 'message') })
  }
  const page = await readLog(id, next.value ?? props.seq, PAGE, props.seq)
  session.keep({ ...page, entries: page.entries.filter((it) => it.k === 'message') })
  next.value = page.entries.length === PAGE ? page.entries.at(-1)!.s : undefined
})
void load()
</script>

<template>
  <Sheet :title="replies ? $t('room.replies', { n: replies }) : $t('room.log')" @close="emit('close')">
    <div class="thread" :aria-busy="busy" data-testid="thread">
      <MessageLines :room="room" :on="inSheet" :messages="messages" />
    </div>
    <RefusalNote :refusal="refusal" />
    <button v-if="next || refusal" type="button" class="link" @click="load()">
      {{ $t(refusal ? 'act.retry' : 'views.moreReplies') }}
    </button>
    <button type="button" class="link" @click="on.leadTo(seq)">{{ $t('views.inStream') }}</button>
    <button type="button" class="button wide" data-testid="thread-close" @click="emit('close')">
      {{ $t('act.close') }}
    </button>
  </Sheet>
</template>

<style scoped>
@media (max-width: 767px) {
  .thread {
    margin-inline: -16px;
    padding: 1px 12px 14px;
    background: var(--paper);
  }
}
</style>
