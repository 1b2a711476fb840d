<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { post } from '@/shared/api/http'
import { isUnanswered } from '@/shared/api/refusal'
import type { GuestRoom } from '@/shared/api/schema'
import { LIMITS, type Refusal } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Counter from '@/shared/forms/Counter.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { withWords } from '@/shared/i18n'
import { useKeptText } from '@/shared/pages/useKeptText'
import { useScreenOn } from '@/member/gatherings/room/useScreenOn'
import { GroupsOut } from '@/member/gatherings/stage/lazy'
import Observers from '@/member/gatherings/agenda/Observers.vue'
import { GuestVoice } from '@/member/gatherings/voice/lazy'
import { AfterGroups } from './lazy'
import { useFollowedLog } from './useFollowedLog'

/** What is said and asked in the room, and the ways a guest can join in. */
const props = defineProps<{ id: string; room: GuestRoom; trouble?: Refusal }>()
const emit = defineEmits<{ changed: [] }>()
const GuestStage = defineAsyncComponent(() =>
  withWords(['stage', 'voice'], import('@/member/gatherings/stage/GuestStage.vue')),
)
const { t, term, clock } = useFormat()
const { text } = useKeptText(`guest.${props.id}`)
useScreenOn(() => true)
const question = ref(false)
const log = ref<HTMLElement>()
const lines = computed(() => [...props.room.messages, ...props.room.questions].sort((a, b) => a.seq - b.seq))
useFollowedLog(log, lines)

let lastSent = ''
const say = useCommand(async () => {
  lastSent = text.value
  const words = { text: text.value, question: question.value, rules: props.room.rules?.version }
  await post('/api/guest/{id}/say', words, { id: props.id })
  if (text.value === words.text) text.value = ''
  emit('changed')
})
// What did not reach the hub goes when it is back, unless it was changed meanwhile.
watch(
  () => props.trouble,
  (now) => !now && isUnanswered(say.refusal.value) && text.value === lastSent && say.submit(),
)
const hand = useCommand(async () => {
  await post('/api/guest/{id}/hand', { up: !props.room.handUp }, { id: props.id })
  emit('changed')
})
</script>

<template>
  <div class="room" :class="{ staged: room.slide || room.show }">
    <header>
      <h1>{{ room.topic }}</h1>
      <p class="small quiet">{{ room.organisation }} · {{ term('type', room.type) }}</p>
      <b v-if="room.item" role="status">{{ room.item }}</b>
      <p v-if="room.speaker" class="small" role="status">
        {{ t('room.floor.speaking', { name: room.speaker }) }}
      </p>
      <Observers :people="room.observers.map((name) => ({ name }))" />
      <GroupsOut v-if="room.groups" :groups="room.groups" />
      <GuestStage
        v-else-if="room.slide || room.show || room.conferenceAt || room.onStage"
        :id="id"
        :room="room"
      />
      <AfterGroups v-if="room.hadGroups && !room.groups" :id="id" is-open />
      <GuestVoice v-if="room.voice" :id="id" class="sound" :room="room" />
    </header>
    <div ref="log" class="log" role="log" tabindex="0" :aria-label="t('room.log')">
      <p v-if="!lines.length" class="quiet">{{ t('room.empty') }}</p>
      <article v-for="it in lines" :key="it.seq" data-testid="guest-line">
        <p class="small">
          <b>{{ it.name }}</b> <time class="quiet">{{ clock(it.at) }}</time>
          <span v-if="room.questions.includes(it)" class="tag">{{ t('room.question.send') }}</span>
        </p>
        <p class="said">{{ it.text || t('guest.attachment') }}</p>
        <p v-if="it.answer" class="small quiet">{{ t('room.question.answer', { text: it.answer }) }}</p>
      </article>
    </div>
    <form class="stack" @submit.prevent="say.submit">
      <RefusalNote :refusal="trouble ?? say.refusal.value ?? hand.refusal.value" />
      <p v-if="room.whyMuted" class="quiet">
        {{ t('room.mayNot') }} · {{ t('room.whyMuted', { reason: room.whyMuted }) }}
      </p>
      <template v-else>
        <template v-if="room.rules">
          <p class="small rules" tabindex="0">{{ t('room.note.postingRules', { text: room.rules.text }) }}</p>
          <label class="choice"
            ><input type="checkbox" required /><span>{{ t('room.rules.accept') }}</span></label
          >
        </template>
        <textarea
          v-model="text"
          class="input"
          :rows="room.slide || room.show ? 1 : 2"
          required
          :placeholder="t('room.placeholder')"
          :aria-label="t('room.placeholder')"
          data-testid="guest-text"
        />
        <Counter :text="text" :limit="question ? LIMITS.question : 'GuestWords.text'" />
        <div class="row">
          <button type="button" class="button soft" @click="hand.submit">
            {{ t(room.handUp ? 'room.floor.lowerHand' : 'room.floor.hand') }}
          </button>
          <button class="button" data-testid="guest-ask" @click="question = true">
            {{ t('room.question.send') }}
          </button>
          <button
            class="button primary"
            :aria-busy="say.busy.value"
            data-testid="guest-send"
            @click="question = false"
          >
            {{ t('room.send') }}
          </button>
        </div>
      </template>
    </form>
  </div>
</template>

<style scoped>
.room {
  display: grid;
  grid-template: minmax(0, max-content) minmax(7.5rem, 1fr) auto / minmax(0, 1fr);
  max-width: 44rem;
  height: 100%;
  margin: 0 auto;
  background: var(--surface);
  overflow-wrap: anywhere;
}
.room > * {
  padding: 12px 16px;
}
header {
  display: flex;
  flex-direction: column;
  overflow-y: auto;
}
h1 {
  font-size: 1.1875rem;
}
.sound :deep(.call-line) {
  border-radius: var(--r-s);
}
.log {
  border-block: 1px solid var(--line);
  overflow-y: auto;
}
article + article {
  margin-top: 12px;
}
.tag {
  margin-left: 8px;
}
.said {
  white-space: pre-wrap;
}
textarea.input {
  min-height: 0;
}
.rules {
  max-height: 6rem;
  overflow-y: auto;
}
.primary {
  flex: 1;
}
@media (min-width: 64rem) {
  .staged {
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr) 24rem;
    max-width: 80rem;
  }
  .staged :deep(.pictured .view) {
    height: 62vh;
  }
  .staged header {
    grid-row: span 2;
    border-right: 1px solid var(--line);
  }
}
</style>
