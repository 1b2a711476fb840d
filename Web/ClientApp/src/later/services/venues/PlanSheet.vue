<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useRouter } from 'vue-router'
import { get, post } from '@/shared/api/http'
import type { Coordinates, HostUnit, VenuePlan, VenueView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import Hours from '../Hours.vue'
import { fieldsUnder, useEdit } from '@/shared/forms/edits/useEdit'
import { clockOfMinutes } from '@/later/services/minutes'
import UnitSelect from '../UnitSelect.vue'
import PositionFields from './PositionFields.vue'

/** Adds a venue to one of the units, or changes one. */
const props = defineProps<{ units?: HostUnit[]; venue?: VenueView }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useFormat()
const router = useRouter()
const { venue } = { ...props }
const edit = useEdit(
  {
    ...fieldsUnder('venues.fields', ['name', 'address', 'phone', 'seats', 'daysOff', 'approves']),
    kind: ['venues.fields.kind', (it: string) => t(`venues.kinds.${it}`)],
    opens: ['venues.fields.opens', clockOfMinutes],
    closes: ['venues.fields.closes', clockOfMinutes],
    position: ['venues.fields.position', (it: Coordinates) => `${it.longitude}, ${it.latitude}`],
  },
  async () => {
    const { version, plan } = await get('/api/venues/{id}', { id: venue!.id })
    return { ...plan, version }
  },
)
if (venue) edit.begin(venue.plan)
const node = ref(props.units?.[0]?.id ?? '')
const position = ref<Partial<Coordinates>>({ ...venue?.plan.position })
const form = reactive<Omit<VenuePlan, 'position'>>({
  kind: 'station',
  name: '',
  address: '',
  phone: '',
  seats: 20,
  opens: 9 * 60,
  closes: 18 * 60,
  daysOff: false,
  approves: true,
  ...venue?.plan,
})

async function send() {
  const plan = { ...form, position: position.value as Coordinates }
  if (venue) {
    await edit.save({ ...plan, version: venue.version }, ({ version, ...plan }) =>
      post('/api/venues/{id}', { version, plan }, { id: venue.id }),
    )
    return emit('close')
  }
  const { id } = await post('/api/venues', { node: node.value, plan })
  await router.push(`/activities/venues/${id}`)
}
</script>

<template>
  <FormSheet
    :title="t(venue ? 'venues.change' : 'venues.add')"
    :confirm="t('act.save')"
    testid="venue-save"
    :draft="!venue"
    :run="send"
    @close="emit('close')"
  >
    <UnitSelect v-if="units" v-model="node" :label="t('venues.fields.node')" :units="units" />
    <Field v-model="form.name" :label="t('venues.fields.name')" limit="VenuePlan.name" />
    <div class="choices">
      <label v-for="it in ['centre', 'station']" :key="it" class="choice"
        ><input v-model="form.kind" type="radio" name="kind" :value="it" /><span>{{
          t(`venues.kinds.${it}`)
        }}</span></label
      >
    </div>
    <Field v-model="form.address" :label="t('venues.fields.address')" limit="VenuePlan.address" />
    <PositionFields v-model="position" />
    <Field v-model="form.phone" :label="t('venues.fields.phone')" limit="VenuePlan.phone" optional />
    <Field
      v-model="form.seats"
      :label="t('venues.fields.seats')"
      type="number"
      min="0"
      max="10000"
      name="seats"
    />
    <Hours
      v-model:from="form.opens"
      v-model:to="form.closes"
      :labels="[t('venues.fields.opens'), t('venues.fields.closes')]"
    />
    <div class="choices">
      <label v-for="it in ['daysOff', 'approves'] as const" :key="it" class="choice"
        ><input v-model="form[it]" type="checkbox" /><span>{{ t(`venues.fields.${it}`) }}</span></label
      >
    </div>
  </FormSheet>
</template>
