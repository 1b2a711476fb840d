<script setup lang="ts">
import { computed, nextTick, onMounted, ref, watch } from 'vue'
import BarHeader from '@/shared/components/BarHeader.vue'
import ConnectionLine from '@/shared/components/ConnectionLine.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import type { Picture } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'
import Composer from '@/member/gatherings/room/Composer.vue'
import { fetchAttachments } from '@/member/gatherings/room/lazyAttachments'
import OutboxRow from '@/member/gatherings/room/OutboxRow.vue'
import PictureView from '@/member/gatherings/room/PictureView.vue'
import UnsentDraft from '@/member/gatherings/room/UnsentDraft.vue'
import { useSession } from '@/shared/stores/session'
import { nameOf } from '@/shared/pages/people'
import EntryRow from './EntryRow.vue'
import Newcomers from './Newcomers.vue'
import StateTag from './StateTag.vue'
import ThreadActions from './ThreadActions.vue'
import { useThread } from './useThread'

const props = defineProps<{ id: string }>()
const { t } = useFormat()
const me = useSession().me?.member
const thread = useThread(props.id)
const { consultation: item, entries, outgoing, refusal, hasOlder, limitSeconds, newcomers } = thread
const box = ref<HTMLElement>()
const viewing = ref<{ picture: Picture; by: string }>()
const mayWrite = computed(
  () =>
    item.value &&
    item.value.state !== 'closed' &&
    !item.value.moved &&
    (item.value.as === 'member' || !item.value.officer || item.value.officer === me),
)
/** The lists that a question is opened from. */
const from = /^\/(org|desk|me\/requests)(\?.*)?$/.exec(String(history.state?.back))?.[0]
const back = computed(() => from ?? (item.value?.as === 'officer' ? '/org' : '/ask'))
/** The last of mine that the other side has read carries the word. */
const lastRead = computed(
  () =>
    entries.value
      .filter((it) => it.k === 'message' && it.by === me && it.s <= (item.value?.otherRead ?? 0))
      .at(-1)?.s,
)

onMounted(fetchAttachments)
watch(
  () => (entries.value.at(-1)?.s ?? 0) + outgoing.value.length,
  async () => {
    await nextTick()
    if (box.value) box.value.scrollTop = box.value.scrollHeight
  },
)
</script>

<template>
  <div class="thread">
    <BarHeader :back="back" :title="item?.subject ?? t('ask.title')" testid="thread-back">
      <p v-if="item" class="row small quiet">
        <StateTag :item="item" :limit-seconds="limitSeconds" />
        <span>{{
          item.as === 'officer' ? nameOf({ member: item.member, name: item.memberName }) : item.nodeName
        }}</span>
        <span data-testid="consultation-officer">{{
          item.officerName
            ? t('ask.officer', { name: nameOf({ member: item.officer, name: item.officerName }) })
            : t('ask.nobody')
        }}</span>
      </p>
    </BarHeader>
    <ConnectionLine />
    <div v-if="!item" class="waiting">
      <StateBlock v-if="refusal" :refusal="refusal" retry @retry="thread.load" />
      <Loading v-else :rows="4" />
    </div>
    <template v-else>
      <div
        ref="box"
        class="log"
        role="log"
        tabindex="0"
        aria-live="polite"
        :aria-label="t('ask.thread')"
        data-testid="consultation-log"
      >
        <div class="rows">
          <button v-if="hasOlder" type="button" class="link" @click="thread.older">
            {{ t('ask.older') }}
          </button>
          <EntryRow
            v-for="it in entries"
            :key="it.s"
            :item="it"
            :own="it.by === me"
            :read="it.s === lastRead"
            @view="viewing = { picture: it.pic!, by: nameOf(it) }"
          />
          <OutboxRow v-for="it in outgoing" :key="it.clientId" :item="it" class="pending" />
          <Newcomers v-if="!item.moved" :id="id" :officers="newcomers" @shared="thread.load" />
        </div>
      </div>
      <footer class="stack">
        <ThreadActions :thread="thread" :item="item" />
        <Composer v-if="mayWrite" :gathering="id" />
        <UnsentDraft v-else :place="id" />
      </footer>
    </template>
    <PictureView v-if="viewing" :picture="viewing.picture" :by="viewing.by" @close="viewing = undefined" />
  </div>
</template>

<style scoped>
.thread {
  display: flex;
  flex-direction: column;
  height: 100%;
}
.row {
  gap: 2px 10px;
}
.waiting {
  flex: 1;
  padding: 16px;
}
.log {
  flex: 1;
  min-height: 0;
  overflow-y: auto;
  padding: 12px;
}
.log:focus-visible {
  outline-offset: -4px;
}
.rows {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 12px;
  max-width: 760px;
  margin: 0 auto;
}
.pending {
  justify-self: end;
}
footer {
  gap: 8px;
  padding: 8px 12px calc(8px + env(safe-area-inset-bottom));
  background: var(--surface);
  border-top: 1px solid var(--line);
}
</style>
