<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import type { RoundNotice } from '@/shared/api/schema'
import Loading from '@/shared/components/Loading.vue'
import { countdown } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { useNow } from '@/shared/live/clock'
import { isRunning } from './limits'
import RoundPlay from './RoundPlay.vue'
import RoundResult from './RoundResult.vue'
import { useSpread } from './useSpread'

/** 大家说 in the room: one line above the talk, or a pane that covers it. */
const props = defineProps<{ room: RoomView; round: RoundNotice }>()
const isShown = defineModel<boolean>({ required: true })
const { t } = useFormat()
const now = useNow()
const runs = computed(() => isRunning(props.round))
const state = computed(() => {
  const { stage, writingEndsAt, endsAt } = props.round
  const left = countdown(Math.max(0, (stage === 'writing' ? writingEndsAt : endsAt) - now.value))
  return t(`rounds.stage.${stage}`, { left })
})

const isBusyElsewhere = () =>
  !!document.querySelector('dialog[open]') || !!document.activeElement?.matches('textarea, input')
isShown.value = runs.value && !isBusyElsewhere()
// A ballot or a poll must not open unseen beneath it.
watch(
  () => `${props.room.polls.value.length} ${props.room.votes.value.length}`,
  () => isBusyElsewhere() || (isShown.value = false),
)

const spread = useSpread(props.room)
/** The revision of the published result that this page is to show. */
const revision = ref(props.round.stage === 'published' ? props.round.revision : undefined)
watch(
  () => props.round.stage === 'published' && props.round.revision,
  (told) => told !== false && spread(() => (revision.value = told)),
)
</script>

<template>
  <p v-if="!isShown" class="line spread small" data-testid="round-line">
    <span><b>{{ t('rounds.title') }}</b> · {{ state }}</span>
    <button type="button" class="link" data-testid="round-show" @click="isShown = true">
      {{ t(runs ? 'rounds.takePart' : 'rounds.see') }}
    </button>
  </p>
  <section v-show="isShown" class="pane" :aria-label="t('rounds.title')" data-testid="round">
    <p class="line spread small">
      <span data-testid="round-state"><b>{{ t('rounds.title') }}</b> · {{ state }}</span>
      <button type="button" class="link" data-testid="round-back" @click="isShown = false">
        {{ t('rounds.toTalk') }}
      </button>
    </p>
    <RoundPlay v-if="runs" :room="room" :round="round" :is-shown="isShown" />
    <div v-else-if="isShown" class="result stack">
      <template v-if="round.stage === 'closed'">
        <h2>{{ round.question }}</h2>
        <p class="card" role="status" data-testid="round-waits">{{ t('rounds.beingSorted') }}</p>
      </template>
      <Loading v-else-if="revision === undefined" :rows="4" />
      <template v-else>
        <RoundResult :gathering="room.id" :round="round.number" :revision="revision" :first="3" />
        <RouterLink class="link small" :to="`/discussion/${room.id}`">{{ t('rounds.toPage') }}</RouterLink>
      </template>
    </div>
  </section>
</template>

<style scoped>
.line {
  flex: none;
  padding: 0 12px;
  border-bottom: 1px solid var(--line);
  background: var(--surface);
}
.line button {
  flex: none;
  min-height: 2.75rem;
}
.pane {
  position: absolute;
  inset: 0;
  z-index: 2;
  display: flex;
  flex-direction: column;
  background: var(--paper);
  visibility: visible;
}
.result {
  align-content: start;
  padding: 12px max(12px, 50% - 20rem);
  overflow-y: auto;
}
.result > .link {
  justify-self: center;
}
</style>
