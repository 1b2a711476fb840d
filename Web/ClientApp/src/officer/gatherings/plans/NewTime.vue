<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { AgendaItem, BriefView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { fromField, toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { serverNow } from '@/shared/live/clock'
import { useEdit } from '@/shared/forms/edits/useEdit'
import ForYearChoice from '@/member/gatherings/minutes/ForYearChoice.vue'
import { isYearly, useForYear } from '@/member/gatherings/minutes/forYear'

/** Renames a planned meeting, or moves it to another time or place. */
const props = defineProps<{ brief: BriefView; place: string; agenda: AgendaItem[] }>()
const emit = defineEmits<{ close: [] }>()
const { t, dayClock } = useFormat()
const edit = useEdit({
  opensAt: ['plans.move.time', dayClock],
  place: 'plans.move.place',
  topic: 'plans.move.topic',
  forYear: 'plans.move.forYear',
})
const start = edit.begin({
  opensAt: props.brief.opensAt,
  place: props.place,
  topic: props.brief.topic,
  forYear: props.brief.forYear,
})
const time = ref(toField(start.opensAt))
const newPlace = ref(props.place)
const topic = ref(start.topic)
const yearOfDate = () => Number(time.value.slice(0, 4))
const year = useForYear(() => time.value, start.forYear ?? yearOfDate())
const yearly = computed(() =>
  isYearly(props.brief.type, [topic.value, ...props.agenda.map((it) => it.title)]),
)
// The field drops seconds, which must not count as a change of time.
const opensAt = computed(() =>
  time.value === toField(start.opensAt) ? start.opensAt : fromField(time.value),
)

async function save() {
  const forYear = yearly.value ? year.value : start.forYear && yearOfDate()
  await edit.save(
    { opensAt: opensAt.value, place: newPlace.value, topic: topic.value, forYear },
    (values, was) => post('/api/gatherings/{id}/time', { ...values, was }, { id: props.brief.id }),
  )
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('plans.arrange.move')"
    :confirm="t('act.save')"
    testid="new-time-save"
    :run="save"
    @close="emit('close')"
  >
    <p class="quiet">{{ t('plans.move.hint') }}</p>
    <Field v-model="topic" :label="t('plans.move.topic')" limit="TimeRequest.topic" testid="new-time-topic" />
    <Field
      v-model="time"
      :label="t('plans.move.time')"
      :fault="opensAt <= serverNow() && t('plans.move.past')"
      type="datetime-local"
      testid="new-time-opens-at"
    />
    <Field v-model="newPlace" :label="t('plans.move.place')" limit="TimeRequest.place" optional />
    <ForYearChoice v-if="yearly && time" v-model="year" :day="time" />
  </FormSheet>
</template>
