<script setup lang="ts">
import { computed } from 'vue'
import Avatar from '@/shared/components/Avatar.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { countdown } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import { queueOf } from '@/shared/live/floor'
import SpeakerRow from '@/member/gatherings/room/SpeakerRow.vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { nameOf } from '@/shared/pages/people'

/** The speaker queue as the chair leads it. */
const props = defineProps<{ room: RoomView; dropped?: ReadonlyMap<string, string> }>()
const SECONDS = [0, 60, 120, 180, 300]
const { t } = useFormat()
const floor = props.room.floor
const speaker = computed(() => floor.value.speaker)
const queue = computed(() => queueOf(floor.value))

const {
  busy,
  refusal,
  submit: run,
} = useCommand(async (method: string, ...args: unknown[]) => {
  await props.room.run(method, ...args)
})
const seconds = (event: Event) => Number((event.target as HTMLSelectElement).value)
const checked = (event: Event) => (event.target as HTMLInputElement).checked
</script>

<template>
  <section class="card stack" data-testid="console-queue">
    <div class="spread">
      <h2>{{ t('room.floor.title') }}</h2>
      <button
        type="button"
        class="button slim soft"
        :disabled="busy || !queue.length"
        data-testid="queue-next"
        @click="run('GiveFloor', null)"
      >
        {{ t('room.floor.next') }}
      </button>
    </div>
    <RefusalNote :refusal="refusal" />
    <div v-if="speaker" class="now" data-testid="queue-speaker">
      <SpeakerRow :room="room" />
      <button
        type="button"
        class="button bare slim"
        :disabled="busy"
        data-testid="queue-end"
        @click="run('EndFloor')"
      >
        {{ t('room.floor.end') }}
      </button>
      <button
        type="button"
        class="button bare slim"
        :disabled="busy"
        data-testid="queue-pause"
        @click="run('PauseFloor', !speaker.paused)"
      >
        {{ t(speaker.paused ? 'room.floor.resume' : 'room.floor.pause') }}
      </button>
    </div>
    <p v-if="!queue.length" class="small quiet">{{ t('room.floor.nobody') }}</p>
    <ol v-else :aria-label="t('room.floor.list')">
      <li v-for="hand in queue" :key="hand.member" data-testid="queue-hand">
        <Avatar :id="hand.member" :name="hand.name" />
        <p>
          {{ nameOf(hand) }}
          <span v-if="dropped?.has(hand.member)" class="tag ochre">{{ t('console.hasDropped') }}</span>
          <span v-if="hand.order" class="tag ochre">{{ t('room.floor.order') }}</span>
          <span v-if="hand.spoke" class="tiny quiet">{{
            t('room.floor.spoke', { t: countdown(hand.spoke * 1000) })
          }}</span>
        </p>
        <button
          type="button"
          class="button bare slim"
          :disabled="busy"
          :aria-label="`${t('room.floor.give')} ${nameOf(hand)}`"
          @click="run('GiveFloor', hand.member)"
        >
          {{ t('room.floor.give') }}
        </button>
        <button
          type="button"
          class="button bare slim"
          :disabled="busy"
          :aria-label="`${t('room.floor.skip')} ${nameOf(hand)}`"
          data-testid="queue-skip"
          @click="run('LowerHand', hand.member)"
        >
          {{ t('room.floor.skip') }}
        </button>
      </li>
    </ol>
    <details class="fold">
      <summary class="small" data-testid="queue-rules">{{ t('console.floorRules') }}</summary>
      <label class="check"
        ><input
          type="checkbox"
          :checked="floor.fair"
          :disabled="busy"
          data-testid="queue-fair"
          @change="run('FloorRules', checked($event), floor.seconds)"
        />{{ t('room.floor.fair') }}</label
      >
      <label class="check"
        >{{ t('room.floor.seconds') }}
        <select
          class="input"
          :value="floor.seconds"
          :disabled="busy"
          data-testid="queue-seconds"
          @change="run('FloorRules', floor.fair, seconds($event))"
        >
          <option v-for="it in SECONDS" :key="it" :value="it">
            {{ it ? t('room.floor.perSeconds', { n: it }) : t('room.floor.noLimit') }}
          </option>
        </select></label
      >
      <button
        v-if="queue.length > 1"
        type="button"
        class="button slim"
        :disabled="busy"
        data-testid="queue-clear"
        @click="run('ClearQueue')"
      >
        {{ t('console.clearQueue') }}
      </button>
    </details>
  </section>
</template>

<style scoped>
.now,
li {
  display: flex;
  align-items: center;
  min-height: 2.75rem;
}
.now {
  flex-wrap: wrap;
  justify-content: flex-end;
}
.now > :first-child {
  flex: 1 1 12rem;
}
li p {
  flex: 1;
  min-width: 0;
  padding-left: 12px;
}
.bare {
  flex: none;
  padding: 4px 6px;
  color: var(--ink-2);
  font-weight: 400;
}
.check {
  display: flex;
  align-items: center;
  gap: 8px;
  min-height: 2.75rem;
}
.check .input {
  width: auto;
  min-height: 2.25rem;
  padding: 4px 10px;
}
.check input {
  width: 20px;
  height: 20px;
}
</style>
