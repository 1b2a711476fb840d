<script setup lang="ts">
import { computed } from 'vue'
import Avatar from '@/shared/components/Avatar.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNow } from '@/shared/live/clock'
import { nameOf } from '@/shared/pages/people'
import SpeakerTime from './SpeakerTime.vue'
import type { RoomView } from './useRoom'

/** Who has the floor, in a ring that empties with the time; where the queue is not in sight also who follows. */
const props = defineProps<{ room: RoomView; alone?: boolean }>()
const { t } = useFormat()
const now = useNow()
const { floor, queue, place, speaking } = props.room
const speaker = computed(() => floor.value.speaker)
const left = computed(() => {
  const { since, endsAt, left: kept } = speaker.value ?? { since: 0 }
  if (endsAt != null) return (endsAt - now.value) / (endsAt - since)
  return kept == null ? 1 : kept / (floor.value.seconds * 1000 || kept)
})
const next = computed(() => {
  const first = queue.value[0]
  if (!props.alone || !first) return ''
  if (place.value === 1) return t('room.floor.youNext')
  const name = t('room.floor.nextIs', { name: nameOf(first) })
  return place.value ? `${name} · ${t('room.floor.yourPlace', { n: place.value })}` : name
})
</script>

<template>
  <div v-if="speaker" class="speaker" :class="{ alone }" role="status" data-testid="floor-speaker">
    <span class="ring" :style="{ '--left': `${100 * Math.min(1, Math.max(0, left))}%` }"
      ><Avatar :id="speaker.member" :name="speaker.name" :you="speaking"
    /></span>
    <p>
      <b>{{
        speaking
          ? t('room.floor.mine')
          : alone
            ? t('room.floor.speaking', { name: nameOf(speaker) })
            : nameOf(speaker)
      }}</b>
      <span v-if="next" class="small quiet">{{ next }}</span>
    </p>
    <SpeakerTime :speaker="speaker" class="small" />
  </div>
</template>

<style scoped>
.speaker {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 10px;
}
.ring {
  flex: none;
  padding: 3px;
  border-radius: 50%;
  background: conic-gradient(var(--ink) var(--left), var(--fill) 0);
}
.ring > * {
  box-shadow: 0 0 0 2px var(--surface);
}
p {
  flex: 1 0 0;
  min-width: min-content;
  line-height: 1.35;
  word-break: keep-all;
}
.speaker:not(.alone) b {
  white-space: nowrap;
}
p span {
  display: block;
}
</style>
