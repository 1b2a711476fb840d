<script setup lang="ts">
import { ref, watch } from 'vue'
import { refusalOf } from '@/shared/api/refusal'
import type { RecordingState, VoiceMode } from '@/shared/api/schema'
import Avatar from '@/shared/components/Avatar.vue'
import Icon from '@/shared/components/Icon.vue'
import { useFormat } from '@/shared/format/useFormat'
import type { VoiceLine } from './line'
import MicrophoneTest from './MicrophoneTest.vue'
import SoundSwitch from './SoundSwitch.vue'
import { useVoice } from './useVoice'
import VoiceFaults from './VoiceFaults.vue'

/** Whose microphone is open, the sound's switch, and one's own microphone. */
const props = defineProps<{
  line: VoiceLine
  gathering: string
  recording?: RecordingState
  mode: VoiceMode
  maySpeak: boolean
  /** The floor was given to this person. */
  isMyTurn?: boolean
  /** They will speak soon, or may want to: the test is offered. */
  expectsToSpeak?: boolean
  /** May close the others' microphones. */
  keepsOrder?: boolean
  /** They hear the hall's screen. */
  onSite?: boolean
}>()
const { t } = useFormat()
const voice = useVoice(props.line, props.gathering, props.onSite)
const { microphone, listening, others } = voice
const { state, refusal } = microphone
const { open } = listening
// A speaker is told first, also one whose browser is still asking for permission.
watch(
  () => props.recording,
  (now) => now === 'on' && state.value !== 'closed' && microphone.close('ended'),
)
const testing = ref(false)

async function closeOther(other: number) {
  refusal.value = await props.line.close(other).then(() => undefined, refusalOf)
}
</script>

<template>
  <section class="voice" :aria-label="t('voice.title')" data-testid="voice">
    <div class="line">
      <ul v-if="others.length" aria-live="polite">
        <li v-for="it in others" :key="it.number" data-testid="voice-speaker">
          <Avatar :id="it.name" :name="it.name" />
          <b>{{ it.name }}</b>
          <span class="waves" role="img" :aria-label="t('voice.isOpen')"><i /><i /><i /><i /></span>
          <button
            v-if="keepsOrder"
            type="button"
            class="link small"
            :aria-label="t('voice.closeOf', { name: it.name })"
            data-testid="voice-close-other"
            @click="closeOther(it.number)"
          >
            {{ t('voice.closeShort') }}
          </button>
        </li>
      </ul>
      <p v-else class="small quiet">
        {{ t(`voice.modes.${mode}`) }}<template v-if="!open.length"> · {{ t('voice.nobody') }}</template>
      </p>
      <span
        v-if="recording === 'on' && !maySpeak"
        class="running small"
        role="status"
        data-testid="recording"
        >{{ t('voice.recording.on') }}</span
      >
      <SoundSwitch :listening="listening" />
    </div>
    <p
      v-if="recording === 'on' ? maySpeak : recording && recording !== 'off'"
      class="small"
      :class="recording === 'on' ? 'running' : 'fault'"
      role="status"
      data-testid="recording"
    >
      {{ t(`voice.recording.${recording === 'on' ? 'speaker' : recording}`) }}
    </p>
    <div v-if="state !== 'closed'" class="line own" data-testid="microphone-own" :data-state="state">
      <p role="status"><Icon name="mic" />{{ t(`voice.states.${state}`) }}</p>
      <button type="button" class="button slim" data-testid="microphone-close" @click="microphone.close()">
        {{ t('voice.close') }}
      </button>
    </div>
    <div v-else-if="maySpeak || expectsToSpeak" class="line">
      <p>
        <b v-if="isMyTurn" role="status" data-testid="voice-turn">{{ t('voice.yourTurn') }}</b>
        <button v-else type="button" class="link small" data-testid="microphone-try" @click="testing = true">
          {{ t('voice.test.title') }}
        </button>
      </p>
      <button
        v-if="maySpeak"
        type="button"
        class="button slim"
        :class="{ primary: isMyTurn }"
        data-testid="microphone-open"
        @click="microphone.open"
      >
        <Icon name="mic" />{{ t('voice.open') }}
      </button>
    </div>
    <VoiceFaults :voice="voice" />
    <MicrophoneTest v-if="testing" @close="testing = false" />
  </section>
</template>

<style scoped>
.voice {
  flex: none;
  display: flex;
  flex-wrap: wrap;
  gap: 4px 16px;
  padding: 6px 12px;
  border-bottom: 1px solid var(--line);
  background: var(--surface);
}
.voice > * {
  flex: 1 1 100%;
}
/* Side by side where there is room. */
.voice > .line {
  flex: 1 1 18rem;
}
.voice > .line:first-child {
  flex-grow: 999;
}
.line,
li,
.own p {
  display: flex;
  align-items: center;
  gap: 8px;
}
.line > :first-child {
  flex: 1;
  min-width: 0;
}
.line > .button {
  flex: none;
}
ul {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 16px;
}
.own {
  padding: 4px 4px 4px 10px;
  border-radius: var(--r-m);
  background: var(--seal);
  color: var(--on-seal);
  font-weight: 600;
}
.own .button {
  background: var(--surface);
  color: var(--ink);
}
.waves {
  display: flex;
  align-items: center;
  gap: 3px;
}
.waves i {
  width: 3px;
  height: 8px;
  border-radius: 2px;
  background: currentColor;
}
.waves i:nth-child(2) {
  height: 18px;
}
.waves i:nth-child(3) {
  height: 13px;
}
</style>
