<script setup lang="ts">
import { computed } from 'vue'
import type { Brief, NodeView } from '@/shared/api/wire'
import Countdown from '@/shared/components/Countdown.vue'
import type { Hall } from '@/shared/components/seats'
import { useFormat } from '@/shared/format/useFormat'
import ExcuseButton from './ExcuseButton.vue'
import GatheringCard from './GatheringCard.vue'
import { expectedAt } from './expected'

/** The next session, with its seats as far as they are known before it starts. */
const props = defineProps<{ brief: Brief; branch: NodeView }>()
const emit = defineEmits<{ changed: [brief: Brief] }>()
/** Before that the day says enough. */
const SOON = 12 * 3_600_000
const { t, day, clock } = useFormat()
const hall = computed<Hall | undefined>(() => {
  const expected = expectedAt(props.branch, props.brief)
  const { mine } = props.brief
  if (!expected) return undefined
  const excused = props.brief.excusedAhead ?? 0
  // Who says nothing is counted as coming.
  return {
    expected,
    excused,
    coming: expected - excused,
    you: mine?.expected && mine.presence !== 'excused' ? 'kept' : undefined,
  }
})
</script>

<template>
  <GatheringCard :brief="brief" :hall="hall" data-testid="now-planned-card">
    <template #when>
      <b>{{ day(brief.opensAt) }} {{ clock(brief.opensAt) }}</b>
      <Countdown v-slot="{ text, left }" :to="brief.opensAt">
        <span v-if="left < SOON" class="quiet">{{
          left > 0 ? t('now.startsIn', { t: text }) : t('now.starting')
        }}</span>
      </Countdown>
    </template>
    <RouterLink class="button soft" :to="`/meeting/${brief.id}`" data-testid="now-invitation">{{
      t('now.invitation')
    }}</RouterLink>
    <template v-if="brief.mine?.expected">
      <p v-if="brief.mine.presence !== 'excused'" class="quiet small">{{ t('now.defaultCan') }}</p>
      <ExcuseButton :brief="brief" @changed="emit('changed', $event)" />
    </template>
    <RouterLink v-if="brief.mine?.officer" class="link" :to="`/console/${brief.id}`">{{
      t('now.console')
    }}</RouterLink>
  </GatheringCard>
</template>
