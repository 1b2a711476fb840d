<script setup lang="ts">
import { computed } from 'vue'
import type { Consultation } from '@/shared/api/wire'
import { spanOf } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { useNow } from '@/shared/live/clock'
import { urgency, waitText } from './wait'

/** Where a thread stands in one tag: how long somebody waits, or what became of it. */
const props = defineProps<{ item: Consultation; limitSeconds: number }>()
const { t, locale } = useFormat()
const now = useNow()
const waits = computed(() =>
  props.item.waitingSince && !props.item.moved ? now.value - props.item.waitingSince : undefined,
)
const level = computed(() => (waits.value === undefined ? 'calm' : urgency(waits.value, props.limitSeconds)))
const tone = computed(
  () => ({ late: 'ochre', soon: 'ochre', calm: waits.value === undefined ? 'pine' : '' })[level.value],
)
const text = computed(() => {
  if (props.item.state === 'closed') return t('ask.state.closed')
  if (waits.value === undefined) return t('ask.answered')
  const left = props.limitSeconds * 1000 - waits.value
  return [
    t('ask.waitingFor', { t: waitText(waits.value, t) }),
    t(left < 0 ? 'waiting.over' : 'waiting.rest', { t: spanOf(left, locale.value).join(' ') }),
  ].join(t('waiting.comma'))
})
</script>

<template>
  <span
    class="tag"
    :class="item.state === 'closed' ? '' : tone"
    data-testid="consultation-state"
    :data-urgency="level"
  >
    {{ text }}
  </span>
</template>
