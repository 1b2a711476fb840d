<script setup lang="ts">
import { computed, reactive } from 'vue'
import { post } from '@/shared/api/http'
import type { VenueView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import Hours from '../Hours.vue'
import { DAY_MINUTES, dayIn, momentOf } from '../minutes'
import UnitSelect from '../UnitSelect.vue'
import { useVenueWords } from './useVenueWords'

const props = defineProps<{ venue: VenueView; reload: () => Promise<unknown> }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useFormat()
const { hours } = useVenueWords()
const { id, plan, units } = props.venue
const form = reactive({
  unit: units[0]!.id,
  purpose: '',
  day: dayIn(1),
  from: plan.opens,
  to: Math.min(plan.opens + 120, plan.closes),
  every: 0,
  times: 4,
})
const taken = computed(() =>
  props.venue.taken
    .filter((it) => it.from >= momentOf(form.day, 0) && it.from < momentOf(form.day, DAY_MINUTES))
    .map(hours),
)

async function send() {
  const { unit, purpose, day, from, to, every, times } = form
  const series = { times: every ? times : 1, everyDays: every || 1 }
  const asked = { unit, purpose, from: momentOf(day, from), to: momentOf(day, to), ...series }
  await post('/api/venues/{id}/book', asked, { id }).finally(props.reload)
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="plan.name"
    :confirm="t('venues.book')"
    testid="book-send"
    draft
    :run="send"
    @close="emit('close')"
  >
    <Field
      v-model="form.purpose"
      :label="t('venues.fields.purpose')"
      limit="BookVenue.purpose"
      testid="book-purpose"
    />
    <Field
      v-model="form.day"
      :label="t('venues.fields.day')"
      type="date"
      :min="dayIn(0)"
      :max="dayIn(90)"
      testid="book-day"
    />
    <p v-if="taken.length" class="small quiet">{{ t('venues.takenThen', { times: taken.join(', ') }) }}</p>
    <Hours v-model:from="form.from" v-model:to="form.to" :labels="[t('venues.from'), t('venues.to')]" />
    <Field v-model="form.every" :label="t('venues.fields.every')" optional name="every">
      <option v-for="it in [0, 1, 7, 14]" :key="it" :value="it">{{ t(`venues.every.${it}`) }}</option>
    </Field>
    <Field
      v-if="form.every"
      v-model="form.times"
      :label="t('venues.fields.times')"
      type="number"
      min="2"
      max="90"
      name="times"
    />
    <UnitSelect v-model="form.unit" :label="t('venues.fields.unit')" :units="units" />
    <p class="small quiet">{{ t(plan.approves ? 'venues.ruleApproved' : 'venues.rule') }}</p>
  </FormSheet>
</template>
