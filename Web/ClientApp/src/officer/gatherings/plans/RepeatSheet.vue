<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { get, post } from '@/shared/api/http'
import type { Brief } from '@/shared/api/wire'
import FormSheet from '@/shared/components/FormSheet.vue'
import { toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useReader } from '@/shared/reading/useReader'
import UnknownHolidays from './UnknownHolidays.vue'
import WeekdayFields from './WeekdayFields.vue'

/** Turns a planned meeting into a series, and shows each day and topic before it does. */
const props = defineProps<{ brief: Brief; done: () => Promise<unknown> }>()
const emit = defineEmits<{ close: [] }>()
const PATTERNS = ['byWeekday', 'monthly', 'weekly'] as const
const { t, day, dayOnly } = useFormat()
const first = new Date(toField(props.brief.opensAt).slice(0, 10))
const pattern = ref<(typeof PATTERNS)[number]>('byWeekday')
const rule = reactive({ week: Math.ceil(first.getUTCDate() / 7), weekday: first.getUTCDay() || 7 })
const series = reactive({ times: 6, workingDays: true })
const on = computed(() => (pattern.value === 'byWeekday' ? { ...rule } : undefined))
const query = () => ({ id: props.brief.id, ...series, ...on.value, weekly: pattern.value === 'weekly' })
const { data, refusal } = useReader(() => get('/api/gatherings/{id}/series-preview', query()), {
  key: query,
  when: () => series.times >= 2,
})
const typed = reactive<Record<number, string>>({})

async function save() {
  const topics = data.value!.meetings.map((it, nth) => typed[nth] ?? it.topic)
  const every = pattern.value === 'weekly' ? 'weekly' : 'monthly'
  await post(
    '/api/gatherings/{id}/series',
    { ...series, every, on: on.value, topics },
    { id: props.brief.id },
  )
  await props.done()
}
</script>

<template>
  <FormSheet
    :title="t('plans.arrange.repeat')"
    :confirm="t('act.save')"
    testid="repeat-save"
    :blocked="!data && series.times >= 2"
    :fault="refusal"
    :run="save"
    @close="emit('close')"
  >
    <p class="quiet">{{ t('plans.repeat.hint') }}</p>
    <div class="choices" role="radiogroup" :aria-label="t('plans.arrange.repeat')">
      <label v-for="it in PATTERNS" :key="it" class="choice">
        <input v-model="pattern" type="radio" name="every" :value="it" />
        <span>{{ t(`plans.repeat.${it}`) }}</span>
      </label>
    </div>
    <div v-if="on" class="row"><WeekdayFields v-model:week="rule.week" v-model:weekday="rule.weekday" /></div>
    <Field v-model="series.times" :label="t('plans.repeat.times')" type="number" min="2" max="26" />
    <label class="row tick"
      ><input v-model="series.workingDays" type="checkbox" />{{ t('plans.repeat.workingDays') }}</label
    >
    <UnknownHolidays v-if="data && series.workingDays" :years="data.unknownYears" />
    <div v-for="(it, nth) in data?.meetings" :key="nth" data-testid="repeat-meeting">
      <Field
        :model-value="typed[nth] ?? it.topic"
        :label="day(it.opensAt)"
        limit="RepeatMeeting.topics"
        @update:model-value="typed[nth] = $event!"
      />
      <span v-if="it.movedFrom" class="tag">{{
        t('plans.holidays.avoids', { day: dayOnly(Date.parse(it.movedFrom)) })
      }}</span>
      <span v-if="it.onHoliday" class="tag ochre">{{ t('plans.holidays.on') }}</span>
    </div>
  </FormSheet>
</template>

<style scoped>
.tick {
  min-height: 2.75rem;
}
</style>
