<script setup lang="ts">
import { computed } from 'vue'
import type { Speaker } from '@/shared/api/wire'
import { countdown } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { useNow } from '@/shared/live/clock'

/** The speaker's time: what is left, or how far it is over. Nobody is cut off. */
const props = defineProps<{ speaker: Pick<Speaker, 'endsAt' | 'left' | 'paused'> }>()
const { t } = useFormat()
const now = useNow()
const left = computed(() => (props.speaker.endsAt == null ? undefined : props.speaker.endsAt - now.value))
const text = computed(() => {
  const { paused, left: kept } = props.speaker
  if (paused)
    return kept == null ? t('room.floor.pausedPlain') : t('room.floor.paused', { t: countdown(kept) })
  if (left.value === undefined) return ''
  return left.value >= 0
    ? t('room.floor.left', { t: countdown(left.value) })
    : t('room.floor.over', { t: countdown(-left.value) })
})
</script>

<template>
  <span v-if="text" class="figure" :class="{ over: (left ?? 0) < 0 }" data-testid="speaker-time">{{
    text
  }}</span>
</template>

<style scoped>
.over {
  color: var(--ochre);
}
</style>
