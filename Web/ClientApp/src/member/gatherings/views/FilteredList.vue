<script setup lang="ts">
import { computed, nextTick, ref, shallowReactive, watch } from 'vue'
import type { MessageActions } from '@/member/gatherings/room/messageActions'
import OutboxRow from '@/member/gatherings/room/OutboxRow.vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { kept } from '@/member/gatherings/room/useScroll'
import { get } from '@/shared/api/http'
import type { LogPage } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import type { RoomMessage } from '@/shared/live/roomItem'
import { useSession } from '@/shared/stores/session'
import { heldMessages } from './held'
import MessageLines from './MessageLines.vue'
import { useTouch } from './useTouch'

/** 与我有关 or 我的支部: read once when it is opened, then followed in the frames. */
const props = defineProps<{ room: RoomView; on: MessageActions; view: 'mine' | 'branch' }>()
const PAGE = 50
const AT_END_PX = 24
/** How much of a branch's id a message carries. */
const TAG_LENGTH = 6
const { id, me, version, session, outgoing, brief } = props.room
const { log } = session
const branch = useSession().me?.branch ?? ''
const box = ref<HTMLElement>()
const read = shallowReactive(new Set<number>())
/** Where the pages that were read begin, while there are earlier ones. */
const oldest = ref<number>()
const readAt = ref<number>()
const { isTouched, listeners } = useTouch()

function fits(it: RoomMessage): boolean {
  if (it.seq < (oldest.value ?? 0)) return false
  if (read.has(it.seq) || it.by === me) return true
  if (props.view === 'mine') return log.called.has(it.seq)
  return it.branch ? it.branch === branch.slice(-TAG_LENGTH) : branch === brief.value?.node
}
const messages = computed<RoomMessage[]>((was) => (void version.value, kept(was, heldMessages(log, fits))))
const unsent = computed(() => outgoing.value.filter((it) => !it.seq))
/** A thinned-out stream always brings what calls me, but not all that my branch says. */
const mayLack = computed(
  () =>
    props.view === 'branch' &&
    (void version.value, log.items.some((it) => it.kind === 'gap' && it.last > (readAt.value ?? Infinity))),
)

const {
  busy,
  refusal,
  submit: load,
} = useCommand(async (before?: number) => {
  const page = (await get('/api/gatherings/{id}/messages', {
    id,
    view: props.view,
    before,
    count: PAGE,
  })) as LogPage
  const fromEnd = box.value ? box.value.scrollHeight - box.value.scrollTop : 0
  session.keep(page)
  for (const it of page.entries) read.add(it.s)
  const joinsOn = !before && page.entries.some((it) => it.s <= (readAt.value ?? 0))
  if (!joinsOn) oldest.value = page.entries.length === PAGE ? page.entries.at(-1)!.s : undefined
  if (!before) readAt.value = page.head
  await nextTick()
  if (box.value) box.value.scrollTop = box.value.scrollHeight - (before ? fromEnd : 0)
})
watch(
  () => (void version.value, log.generation),
  () => {
    readAt.value = undefined
    void load()
  },
  { immediate: true },
)

// Whoever reads the end stays at the end. A refused message waits there, so it is shown.
const refused = computed(() => unsent.value.filter((it) => it.state === 'failed').length)
watch([messages, unsent, refused], async (_, [, , refusedBefore]) => {
  const list = box.value
  if (!list) return
  const follows = !isTouched() && list.scrollHeight - list.scrollTop - list.clientHeight < AT_END_PX
  await nextTick()
  if (follows || refused.value > refusedBefore) list.scrollTop = list.scrollHeight
})
</script>

<template>
  <div
    ref="box"
    class="holder"
    role="tabpanel"
    tabindex="0"
    :aria-label="$t(`views.tab.${view}`)"
    :aria-busy="busy"
    v-on="listeners"
  >
    <div class="rows">
      <button v-if="oldest" type="button" class="edge link small" @click="load(oldest)">
        {{ $t('room.older') }}
      </button>
      <p v-if="!messages.length && !busy && !refusal" class="edge small quiet">
        {{ $t(`views.none.${view}`) }}
      </p>
      <MessageLines :room="room" :on="on" :messages="messages" />
      <OutboxRow v-for="it in unsent" :key="it.clientId" :item="it" :over="!room.isOpen.value" />
      <RefusalNote :refusal="refusal" />
      <button v-if="refusal || mayLack" type="button" class="edge link small" @click="load()">
        {{ $t(refusal ? 'act.retry' : 'views.newer') }}
      </button>
    </div>
  </div>
</template>

<style scoped>
.holder {
  position: relative;
  flex: 1;
  min-height: 0;
  padding: 0 12px 12px;
  overflow-y: auto;
  overscroll-behavior: contain;
}
.holder:focus-visible {
  outline-offset: -4px;
}
.rows {
  max-width: 760px;
  margin: 0 auto;
}
.edge {
  display: block;
  margin-inline: auto;
  padding: 12px;
  text-align: center;
}
@media (min-width: 768px) {
  .holder {
    --face: 2.5rem;
    padding-inline: 28px;
  }
}
</style>
