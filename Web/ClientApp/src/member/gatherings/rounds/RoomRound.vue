<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { deliver } from '@/member/gatherings/votes/deliver'
import type { RoundNotice, RoundView } from '@/shared/api/schema'
import type { Ack } from '@/shared/api/wire'
import Loading from '@/shared/components/Loading.vue'
import { countdown } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { useNow } from '@/shared/live/clock'
import { command } from '@/shared/live/command'
import { useLive } from '@/shared/stores/live'
import { isRunning } from './limits'
import OwnOpinion from './OwnOpinion.vue'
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

/** The revision of the published result that this page is to show, once its turn has come. */
function useRevision(spread: ReturnType<typeof useSpread>) {
  const shown = ref(props.round.stage === 'published' ? props.round.revision : undefined)
  watch(
    () => props.round.stage === 'published' && props.round.revision,
    (told) => told !== false && spread(() => (shown.value = told)),
  )
  return shown
}
const READS_A_SECOND = 2_500
const revision = useRevision(useSpread(props.room, READS_A_SECOND))
// The own opinion takes a request, for which most phones have to connect again.
const ownRevision = useRevision(useSpread(props.room))
const { connection } = useLive()
async function readLeading(): Promise<RoundView> {
  const answer = await deliver(() => command(connection, 'ReadRound', props.room.id, props.round.number))
  return (answer as Ack & { round: RoundView }).round
}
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
        <RoundResult
          :gathering="room.id"
          :round="round.number"
          :revision="revision"
          :first="3"
          :read-leading="readLeading"
        >
          <template #own>
            <OwnOpinion
              v-if="ownRevision !== undefined"
              :gathering="room.id"
              :round="round.number"
              :revision="ownRevision"
            />
            <span v-else hidden />
          </template>
        </RoundResult>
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
