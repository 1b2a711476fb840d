<script setup lang="ts">
import { computed } from 'vue'
import { fileCorrection } from '@/member/registry/data/api'
import type { Correction } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'
import { serverNow } from '@/shared/live/clock'

/** 有误 for one figure of hours, and what became of it. `corrections` come newest first. */
const props = defineProps<{
  /** Stints are disputed in the same way. */
  field?: 'stints'
  about: string
  hours: number
  corrections: Correction[]
  reload: () => Promise<void>
}>()
const { t, date } = useFormat()
const { act, busy, fault } = useCommands(props.reload)
// A decision applies until the figure changes. After that, a dispute starts again at the branch.
const current = computed(() => {
  const last = props.corrections.find(
    (it) => it.state !== 'withdrawn' && it.about.toLowerCase() === props.about.toLowerCase(),
  )
  return last && (last.state === 'open' || Number(last.wanted || last.was) === props.hours) ? last : undefined
})
const waiting = computed(() => current.value?.state === 'open' && current.value.dueAt > serverNow())
const dispute = () =>
  busy.value || act(() => fileCorrection({ field: props.field ?? 'hours', about: props.about }))
</script>

<template>
  <p v-if="current" class="small" role="status" data-testid="hours-disputed">
    <b>{{
      current.state === 'open' && !waiting
        ? t('month.late')
        : t(`month.${current.state}`, { t: date(current.dueAt), n: current.wanted })
    }}</b>
    {{ current.answer }}
  </p>
  <p v-if="!waiting && !current?.level">
    <button type="button" class="button slim" :aria-busy="busy" data-testid="hours-wrong" @click="dispute">
      {{ t(current ? 'month.up' : 'month.wrong') }}
    </button>
  </p>
  <RefusalNote :refusal="fault" />
</template>
