<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import RoundDesk from '@/officer/gatherings/rounds/RoundDesk.vue'
import { plannedMotion } from '@/officer/gatherings/summon/motion'
import VotePanel from '@/officer/gatherings/votes/VotePanel.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useSession } from '@/shared/stores/session'
import Agenda from './Agenda.vue'
import Branches from './Branches.vue'
import Decide from './Decide.vue'
import Polls from './Polls.vue'
import Questions from './Questions.vue'
import Queue from './Queue.vue'
import StageTools from './StageTools.vue'
import type { ConsoleView } from './useConsole'
import VoiceSettings from './VoiceSettings.vue'

/** What is going on in a gathering: all of it one below the other, or one part at a time. */
const props = defineProps<{ view: ConsoleView; live: boolean; isTabbed: boolean; withBranches: boolean }>()
const emit = defineEmits<{ branches: [areShown: boolean] }>()
const MeetingElection = defineAsyncComponent(() => import('@/officer/elections/MeetingElection.vue'))
const LifeEvaluation = defineAsyncComponent(() => import('@/member/elections/evaluations/LifeEvaluation.vue'))
type Part = 'round' | 'units' | 'questions' | 'hands' | 'polls' | 'agenda' | 'stage'
const { t } = useFormat()
const session = useSession()
const { id, brief, room, proceedings, chairs, roster } = props.view
const type = brief.value!.type
const planned = computed(() => plannedMotion(proceedings.value.agenda, proceedings.value.current))
/** Except in a 党课, polls are used more than the stage. */
const isPollFirst = type !== 'lesson'
const hasRounds = type !== 'organisationalLife' && type !== 'democraticLife'

/** Each with the number of things that wait there. */
const parts = computed(() => ({
  ...(hasRounds && { round: 0 }),
  ...(props.withBranches && { units: 0 }),
  questions: room.questions.value.filter((it) => !it.answered && !it.hidden && !it.mergedInto).length,
  hands: room.queue.value.length,
  polls: 0,
  agenda: 0,
  stage: 0,
}))
const chosen = ref<Part>()
const usual = computed((): Part => {
  if (proceedings.value.round || type === 'flash') return 'round'
  return type === 'lesson' ? 'stage' : 'agenda'
})
const shown = computed(() => chosen.value ?? usual.value)
watch(
  () => proceedings.value.round?.number,
  () => (chosen.value = undefined),
)
watch(
  () => props.isTabbed && props.withBranches && shown.value === 'units',
  (areShown) => emit('branches', areShown),
  { immediate: true },
)
/** Until there is a round, the questions stand below the button that opens one. */
const isShown = (it: Part) =>
  it === shown.value || (it === 'questions' && shown.value === 'round' && !proceedings.value.round)
const part = (it: Part) => ['part', { folded: props.isTabbed && !isShown(it) }]
</script>

<template>
  <div class="stack">
    <div v-if="isTabbed" class="parts" role="tablist">
      <button
        v-for="(waiting, it) in parts"
        :key="it"
        type="button"
        role="tab"
        :aria-selected="shown === it"
        :data-testid="`console-part-${it}`"
        @click="chosen = it"
      >
        {{ t(`console.parts.${it}`) }} {{ waiting || '' }}
      </button>
    </div>
    <div :class="part('agenda')">
      <Agenda :view="view" :live="live" />
      <VotePanel
        v-if="live && room.holdsVotes.value"
        v-slot="vote"
        :gathering="id"
        :planned="planned"
        :room="room"
      >
        <MeetingElection
          v-if="vote.chairs && session.has('elections') && type === 'branchMeeting'"
          :gathering="id"
          :node="brief!.node"
          :version="vote.version"
        />
      </VotePanel>
      <LifeEvaluation
        v-if="live && session.has('elections') && type === 'organisationalLife'"
        :node="brief!.node"
        leads
      />
    </div>
    <div v-if="live" :class="part('hands')"><Queue :room="room" :dropped="roster.dropped" /></div>
    <div v-if="isPollFirst" :class="part('polls')"><Polls :room="room" :live="live" :over="false" /></div>
    <div v-if="live && hasRounds" :class="part('round')"><RoundDesk :room="room" :chairs="chairs" /></div>
    <div :class="part('stage')">
      <StageTools :view="view" :live="live" />
      <VoiceSettings v-if="chairs" :view="view" />
    </div>
    <div v-if="!isPollFirst" :class="part('polls')"><Polls :room="room" :live="live" :over="false" /></div>
    <div v-if="live" :class="part('agenda')"><Decide :room="room" /></div>
    <div v-if="live" :class="part('questions')"><Questions :room="room" :live="live" /></div>
    <div v-if="withBranches" :class="part('units')"><Branches :view="view" /></div>
  </div>
</template>

<style scoped>
.part {
  display: contents;
}
.folded {
  display: none;
}
/* A form that is open stays, also when another officer starts a round. */
.folded:has(dialog[open]) {
  display: contents;
}
.parts {
  display: flex;
  flex-wrap: wrap;
  gap: 0 20px;
  border-bottom: 1px solid var(--line);
}
.parts button {
  min-height: 2.75rem;
  padding: 0;
  border-bottom: 2px solid transparent;
  color: var(--ink-2);
}
.parts [aria-selected='true'] {
  border-color: var(--ink);
  color: var(--ink);
  font-weight: 600;
}
</style>
