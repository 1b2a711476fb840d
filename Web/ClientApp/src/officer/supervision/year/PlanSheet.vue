<script setup lang="ts">
import { ref, watch } from 'vue'
import { inPageLanguage } from '@/officer/gatherings/summon/usualAgenda'
import { summon } from '@/shared/api/gatherings'
import FormSheet from '@/shared/components/FormSheet.vue'
import { fromField, toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useGet } from '@/shared/reading/useGet'

/** 按上次安排: the proposed gathering, ready to be summoned with one tap. */
const props = defineProps<{ node: string; duty: string; name: string }>()
const emit = defineEmits<{ close: []; planned: [] }>()
const { t, day, clock, date } = useFormat()
const { data, refusal } = useGet('/api/nodes/{id}/duties/proposal', () => ({
  id: props.node,
  duty: props.duty,
}))
const form = ref({ start: '', topic: '', place: '', minutes: 60 })
const withLesson = ref(false)
watch(data, (it) => {
  if (!it) return
  const { topic, place, minutes, opensAt } = it
  form.value = { topic, place, minutes, start: opensAt ? toField(opensAt) : '' }
})

async function send() {
  const { start, ...rest } = form.value
  const { node, type, agenda } = data.value!
  const items = inPageLanguage(withLesson.value ? [...agenda, { title: '党课' }] : agenda)
  const forYear = ['life', 'debrief'].includes(props.duty) ? Number(start.slice(0, 4)) : undefined
  await summon({ ...rest, forYear, node, type, agenda: items, subtree: true, opensAt: fromField(start) })
  emit('planned')
}
</script>

<template>
  <FormSheet
    :title="t('year.plan.title', { name })"
    :confirm="t('year.plan.summon')"
    testid="duty-summon"
    :blocked="!data"
    :fault="refusal"
    :run="send"
    @close="emit('close')"
  >
    <template v-if="data">
      <div>
        <p v-if="form.start" data-testid="duty-proposed">
          <b>{{ day(fromField(form.start)) }} {{ clock(fromField(form.start)) }}</b>
          · {{ t('year.plan.length', { n: form.minutes }) }}
        </p>
        <p v-else>{{ t('year.plan.noRoom') }}</p>
        <p class="small quiet">
          {{ data.nodeName }} ·
          {{ data.last ? t('year.plan.last', { day: date(data.last) }) : t('year.plan.first') }}
        </p>
      </div>
      <label v-if="data.type === 'themeDay' || data.type === 'branchMeeting'" class="choice">
        <input v-model="withLesson" type="checkbox" data-testid="duty-with-lesson" />
        <span>{{ t('year.plan.withLesson') }}</span>
      </label>
      <details class="fold" :open="!data.opensAt">
        <summary>{{ t('year.plan.change') }}</summary>
        <div class="stack">
          <Field
            v-model="form.start"
            :label="t('year.plan.start')"
            type="datetime-local"
            :max="`${data.until}T23:59`"
          />
          <Field
            v-model="form.minutes"
            :label="t('year.plan.minutes')"
            type="number"
            min="5"
            :max="data.type === 'themeDay' ? 1440 : 240"
          />
          <Field v-model="form.topic" :label="t('year.plan.topic')" limit="SummonRequest.topic" />
          <Field v-model="form.place" :label="t('year.plan.place')" limit="SummonRequest.place" optional />
        </div>
      </details>
    </template>
  </FormSheet>
</template>
