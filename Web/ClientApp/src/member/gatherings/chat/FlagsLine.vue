<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { LIMITS, type Flagged } from '@/shared/api/wire'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useReader } from '@/shared/reading/useReader'
import FlaggedMedia from '@/member/gatherings/room/FlaggedMedia.vue'
import { readFlags } from './api'

/** Flagged messages that wait for who leads the chat; of messages by one of them the organisation in charge decides. */
const props = defineProps<{ room: RoomView }>()
const { data, load } = useReader(() => readFlags(props.room.id))
const flags = computed(() => data.value?.flags ?? [])
const open = ref(false)
const hiding = shallowRef<Flagged>()
watch(flags, (all) => (open.value &&= all.length > 0))

async function run(method: string, ...args: unknown[]) {
  await props.room.run(method, ...args)
  await load()
}
const { refusal, submit: dismiss } = useCommand(async (it: Flagged) => {
  await run('DismissFlags', it.seq)
})
watch(
  () => props.room.phase.value,
  (it) => it === 'live' && void load(),
)
</script>

<template>
  <button v-if="flags.length" type="button" class="line small" data-testid="chat-flags" @click="open = true">
    {{ $t('chat.flags', { n: flags.length }) }}
  </button>
  <ConfirmSheet
    v-if="hiding"
    :title="$t('room.hide')"
    :ask="$t('room.hideReason')"
    :limit="LIMITS.reason"
    :confirm="$t('room.hide')"
    :run="(reason) => run('Hide', hiding!.seq, reason)"
    @close="hiding = undefined"
  />
  <Sheet v-else-if="open" :title="$t('chat.flags', { n: flags.length })" @close="open = false">
    <RefusalNote :refusal="refusal" />
    <article v-for="it in flags" :key="it.seq" class="stack">
      <p>
        <b>{{ it.name }}</b> {{ it.text || $t(it.clip ? `room.${it.clip}` : 'room.picture') }}
        <FlaggedMedia :message="it" />
      </p>
      <p v-if="it.isRemoved" class="small">{{ $t('chat.removed') }}</p>
      <p class="small quiet">{{ $t('chat.why', { why: it.reasons.join('；') }) }}</p>
      <div class="row">
        <button type="button" class="button slim" @click="dismiss(it)">{{ $t('chat.stands') }}</button>
        <button type="button" class="button slim" @click="hiding = it">
          {{ $t(it.isRemoved ? 'chat.uphold' : 'room.hide') }}
        </button>
      </div>
    </article>
  </Sheet>
</template>

<style scoped>
.line {
  flex: none;
  min-height: 44px;
  padding: 4px 16px;
  border-bottom: 1px solid var(--line);
  background: var(--surface);
  color: var(--ochre);
  font-weight: 600;
}
</style>
