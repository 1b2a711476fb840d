<script setup lang="ts">
import { computed } from 'vue'
import { decideCorrection } from '@/member/registry/data/api'
import type { DeskName, WorkItemView } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import { useNow } from '@/shared/live/clock'
import WaitingRow from '@/shared/pages/WaitingRow.vue'
import { useDesk } from '@/shared/stores/desk'
import { pathOf } from './matters'
import { useLineWords } from './useLineWords'

/** Matters of one kind that wait, as one row with the next step. */
const props = defineProps<{ matter: WorkItemView; who?: DeskName; first: boolean }>()
const { t, day } = useFormat()
const { word, what } = useLineWords()
const now = useNow()
const desk = useDesk()
const limit = computed(() => {
  const { due } = props.matter
  if (!due) return word(props.matter, 'line')
  // A time limit that ends at midnight is over with the day before.
  return due < now.value ? undefined : t('org.by', { day: day(due - 1) })
})

/** The row shows the whole request, so one tap grants it. */
const isNewPhone = computed(
  () => props.matter.kind === 'correction' && props.matter.variant === 'phone' && props.who,
)
const { busy, refusal, submit } = useCommand(async () => {
  await decideCorrection(props.who!.id, true, '')
  await desk.load()
})
</script>

<template>
  <WaitingRow
    :since="matter.since"
    :due="matter.due"
    :what="what(matter, who)"
    :limit="limit"
    :theirs="matter.theirs"
    :data-testid="`matter-${matter.kind}`"
  >
    <button
      v-if="isNewPhone"
      type="button"
      class="button slim"
      :class="{ primary: first }"
      :aria-busy="busy"
      data-testid="matter-confirm"
      @click="submit"
    >
      {{ word(matter, 'confirm', who) }}
    </button>
    <RouterLink class="button slim" :class="{ primary: first && !isNewPhone }" :to="pathOf(matter)">{{
      word(matter, 'act')
    }}</RouterLink>
    <RefusalNote :refusal="refusal" />
  </WaitingRow>
</template>
