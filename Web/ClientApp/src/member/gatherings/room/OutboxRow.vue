<script setup lang="ts">
import { computed } from 'vue'
import { thumbPath } from '@/shared/api/media'
import { useFormat } from '@/shared/format/useFormat'
import type { Outgoing } from '@/shared/live/outbox'
import { useLive } from '@/shared/stores/live'
import CopyButton from './CopyButton.vue'
import { composers, reEditing } from './recalled'

/** A message of mine that the log does not show yet, and where it stands. */
const props = defineProps<{
  item: Outgoing
  /** The room is closed: nothing is sent any more. */
  over?: boolean
}>()
const state = computed(() => {
  const { seq, state, refusal } = props.item
  if (props.over && !seq) return 'failed'
  // The line under a message that waits for a reason does not flicker at each try.
  return state === 'sending' && refusal ? 'queued' : state
})
const { t, say } = useFormat()
const live = useLive()
const mayReEdit = computed(
  () => state.value === 'failed' && props.item.text && composers.has(props.item.gathering),
)

function reEdit() {
  const { gathering, text, replyTo, clientId, picture, file } = props.item
  reEditing.value = { room: gathering, text, replyTo }
  // The composer takes only the words, so what else was sent stays here.
  if (!picture && !file) live.discard(clientId)
}
</script>

<template>
  <article class="pending" data-testid="outbox-row" :data-state="state">
    <div class="bubble">
      <img v-if="item.picture" :src="thumbPath(item.picture.media)" :alt="t('room.picture')" />
      <p v-if="item.clip">
        {{ t('room.clip', { kind: t(`room.${item.clip.kind}`), n: item.clip.seconds }) }}
      </p>
      <p v-if="item.file">{{ item.file.name }}</p>
      <p v-if="item.text">{{ item.text }}</p>
    </div>
    <p class="small" :class="state === 'failed' || item.refusal ? 'failed' : 'quiet'">
      {{ t(`room.${state}`) }}<template v-if="item.refusal">：{{ say(item.refusal) }}</template>
    </p>
    <p
      v-if="live.isOutboxInMemory && (state === 'queued' || state === 'failed')"
      class="small failed"
      role="status"
    >
      {{ t('room.notStored') }}
    </p>
    <div v-if="state === 'failed' || (state === 'queued' && live.status !== 'live')" class="row">
      <button v-if="mayReEdit" type="button" class="button slim" data-testid="outbox-re-edit" @click="reEdit">
        {{ t('room.back.reEdit') }}
      </button>
      <CopyButton
        v-if="item.text && (over || live.isOutboxInMemory || (state === 'failed' && !mayReEdit))"
        :text="item.text"
      />
      <button
        v-if="!over && state === 'failed'"
        type="button"
        class="button slim"
        @click="live.retry(item.clientId, item.gathering)"
      >
        {{ t('act.retry') }}
      </button>
      <button type="button" class="button slim" @click="live.discard(item.clientId)">
        {{ t('room.discard') }}
      </button>
    </div>
  </article>
</template>

<style scoped>
.pending {
  display: grid;
  justify-items: end;
  gap: 3px;
  width: fit-content;
  max-width: 84%;
  margin-left: auto;
}
.bubble {
  padding: 8px 13px;
  border-radius: var(--r-m) 4px 16px 16px;
  border: 1px dashed var(--edge);
  background: var(--surface);
  white-space: pre-wrap;
}
img {
  display: block;
  max-width: 100%;
  max-height: 160px;
  border-radius: var(--r-m);
}
.failed {
  color: var(--ochre);
}
</style>
