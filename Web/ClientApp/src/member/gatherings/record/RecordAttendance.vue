<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Counts, RecordLine } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { inNameOrder, nameOf } from '@/shared/pages/people'
import type { Fields } from './fields'
import MarkList from './MarkList.vue'

/** The figures and who was away. Without `people`, the reader gets the figures alone and can't change them. */
const props = defineProps<{
  fields: Fields
  people?: Omit<RecordLine, 'mark'>[]
  counts?: Counts
  /** What follows from a change. */
  note?: string
}>()
const MAX_NAMES = 30
const { t, count } = useFormat()
const isOpen = ref(false)
const marked = (mark: string) =>
  inNameOrder(props.people ?? []).filter((it) => props.fields.textOf(`mark/${it.member}`) === mark)
const away = computed(() => ({ excused: marked('Excused'), absent: marked('Absent') }))
/** A 台账 gave figures, which stand until everybody has a mark. */
const isCounted = computed(() => marked('').length > 0)
/** As the hub counts: marks that say more than the figures win. */
const countedPresent = computed(() => {
  const { expected = 0, present = 0 } = props.counts ?? {}
  const most = expected - away.value.excused.length - away.value.absent.length
  return Math.max(marked('Present').length, Math.min(present, most))
})
const figures = computed(() => {
  const { people, counts } = props
  const [excused, absent] = [away.value.excused.length, away.value.absent.length]
  const known =
    people && !isCounted.value
      ? { expected: people.length, present: people.length - excused - absent, excused, absent }
      : counts && { ...counts, present: countedPresent.value }
  return Object.fromEntries(
    (['expected', 'present', 'excused', 'absent'] as const).map((it) => [it, count(known?.[it] ?? 0)]),
  )
})
</script>

<template>
  <p data-testid="record-counts">{{ t(isCounted ? 'minutes.countsOnly' : 'minutes.invariant', figures) }}</p>
  <p v-if="isCounted && counts && countedPresent !== counts.present" class="small" role="status">
    {{ t('minutes.countsDiffer', { n: count(counts.present) }) }}
  </p>
  <template v-for="(names, mark) in away" :key="mark">
    <p v-if="names.length && names.length <= MAX_NAMES">
      <span class="quiet">{{ t(`minutes.people.${mark}`) }}</span>
      {{ names.map(nameOf).join(t('minutes.comma')) }}
    </p>
  </template>
  <template v-if="people">
    <button
      type="button"
      class="button soft slim"
      :aria-expanded="isOpen"
      data-testid="record-attendance"
      @click="isOpen = !isOpen"
    >
      {{ t(isOpen ? 'minutes.record.hideMarks' : 'minutes.record.editMarks') }}
    </button>
    <template v-if="isOpen">
      <p v-if="note" class="small quiet">{{ note }}</p>
      <MarkList :fields="fields" :people="people" />
    </template>
  </template>
</template>

<style scoped>
button {
  margin-block: 4px;
}
</style>
