<script setup lang="ts">
import { computed } from 'vue'
import Papers from '@/member/gatherings/plans/Papers.vue'
import Avatar from '@/shared/components/Avatar.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Seats from '@/shared/components/Seats.vue'
import { wholeMinutes } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import { useNow } from '@/shared/live/clock'
import PersonName from '@/shared/pages/PersonName.vue'
import SpeakerRow from './SpeakerRow.vue'
import type { RoomView } from './useRoom'

/** The hall: who is here by number, who speaks and who waits to speak by name. */
const props = defineProps<{ room: RoomView }>()
const SHOWN = 8
const mayLock = !('wakeLock' in navigator)
const { t, count } = useFormat()
const { counts, seat, isOpen, queue, place, speaking, meMuted, me } = props.room
const now = useNow()
const minutes = computed(() => {
  const it = seat.value
  if (!isOpen.value || !it?.expected || it.since == null) return undefined
  return wholeMinutes(Math.max(0, now.value - it.since) / 1000)
})
/** My seat is red while I sit there, and afterwards where I did. */
const mine = computed(() =>
  isOpen.value ? seat.value?.expected : props.room.brief.value?.mine?.presence === 'present',
)
/** The first of the queue, and oneself wherever one stands. */
const shown = computed(() =>
  queue.value
    .map((hand, index) => ({ hand, place: index + 1 }))
    .filter((it) => it.place <= SHOWN || it.hand.member === me),
)

const { refusal, submit: run } = useCommand(async (method: string, argument: unknown) => {
  await props.room.run(method, argument)
})
</script>

<template>
  <div class="stack hall">
    <Seats
      v-if="counts"
      :expected="counts.expected"
      :here="isOpen ? counts.inside : counts.present"
      :excused="counts.excused"
      :you="mine ? 'here' : undefined"
    >
      <b class="figure">{{ count(isOpen ? counts.inside : counts.present) }}</b>
      <span class="tiny quiet">{{ t(isOpen ? 'seats.here' : 'terms.presence.present') }}</span>
    </Seats>
    <p v-if="counts" class="tiny quiet facts">
      <span v-if="counts.expected">{{ t('room.expected', { n: count(counts.expected) }) }}</span>
      <span v-if="minutes !== undefined" data-testid="room-attended">{{
        t('room.attended', { n: minutes })
      }}</span>
    </p>
    <section v-if="isOpen" class="stack">
      <h2>{{ t('room.floor.title') }}</h2>
      <SpeakerRow :room="room" />
      <ol v-if="queue.length" :aria-label="t('room.floor.queue')">
        <li v-for="it in shown" :key="it.hand.member" data-testid="hand">
          <Avatar :id="it.hand.member" :name="it.hand.name" :you="it.hand.member === me" />
          <template v-if="it.hand.member === me">
            <b>{{ t('room.floor.yourPlace', { n: it.place }) }}</b>
            <button type="button" class="button soft slim" @click="run('LowerHand', null)">
              {{ t('room.floor.lowerHand') }}
            </button>
          </template>
          <span v-else><PersonName :of="it.hand" /></span>
        </li>
      </ol>
      <p v-if="queue.length > shown.length" class="small quiet">
        {{ t('room.floor.more', { n: count(queue.length - shown.length) }) }}
      </p>
      <RefusalNote :refusal="refusal" />
      <p v-if="!speaking && !place && !meMuted">
        <button type="button" class="link small" data-testid="hand-order" @click="run('RaiseHand', true)">
          {{ t('room.floor.order') }}
        </button>
      </p>
    </section>
    <p v-if="isOpen && seat?.expected">
      <RouterLink class="link small" :to="`/check-in/${room.id}`">{{ t('room.checkIn') }}</RouterLink>
    </p>
    <p v-if="isOpen && mayLock" class="small quiet">{{ t('room.mayLock') }}</p>
    <Papers :gathering="room.id" />
  </div>
</template>

<style scoped>
.hall {
  container-type: inline-size;
  gap: 20px;
}
h2 {
  font-size: 0.9375rem;
}
.figure {
  display: block;
  font-size: min(1.875rem, 12cqi);
}
.facts {
  display: flex;
  flex-wrap: wrap;
  justify-content: center;
  gap: 0 16px;
}
li {
  display: flex;
  align-items: center;
  gap: 10px;
  min-height: 2.75rem;
}
li > :nth-child(2) {
  flex: 1;
  min-width: 0;
}
</style>
