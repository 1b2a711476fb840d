<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import Field from '@/shared/forms/Field.vue'
import Pending from '@/shared/pages/Pending.vue'
import { get, post } from '@/shared/api/http'
import type { CircleUnit, Coordinates } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { usePaged } from '@/shared/reading/usePaged'
import { useEdit } from '@/shared/forms/edits/useEdit'
import PositionFields from './PositionFields.vue'
import { useVenueWords } from './useVenueWords'

/** 十五分钟党群服务圈 of a node and all below it. */
const props = defineProps<{ node: string }>()
const { t, count, date } = useFormat()
const { distance } = useVenueWords()
const { word, items, refusal, load } = usePaged(
  async (q) => ({ items: [await get('/api/nodes/{id}/circle', { id: props.node, q })] }),
  { key: () => props.node },
)
const data = computed(() => items.value?.[0])
const edit = useEdit({
  address: 'venues.circle.address',
  position: ['venues.fields.position', (it: Coordinates) => `${it.longitude}, ${it.latitude}`],
})
const place = ref<{ id: string; name: string; address: string; position: Partial<Coordinates> }>()
const policy = reactive({ open: false, metres: 1000, source: '' })

function open({ id, name, address, position }: CircleUnit) {
  place.value = edit.begin({ id, name, address: address ?? '', position: { ...position } })
}
async function savePlace() {
  const { id, address, position } = place.value!
  await edit.save({ address, position: position as Coordinates }, (values, was) =>
    post('/api/nodes/{id}/registered-place', { ...values, was }, { id }),
  )
  place.value = undefined
  await load()
}
async function savePolicy() {
  const { metres, source } = policy
  const version = data.value!.policies.length
  await post('/api/circle-policy', { version, metres, source }).finally(load)
  policy.open = false
}
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ t('venues.circle.title') }}</h1>
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <template v-else>
      <section class="card stack" data-testid="circle-figures">
        <p v-for="it in ['outside', 'inside', 'unknown'] as const" :key="it" class="spread">
          {{ t(`venues.circle.${it}`) }}<span class="figure">{{ count(data[it]) }}</span>
        </p>
        <p class="small quiet">{{ t('venues.circle.rule', { n: count(data.metres) }) }}</p>
        <p v-for="it in data.policies" :key="it.version" class="small quiet">
          {{ t('venues.circle.version', { day: date(it.day), n: count(it.metres) }) }} · {{ it.source }}
        </p>
        <p v-if="data.setsPolicy">
          <button type="button" class="button slim" @click="policy.open = true">
            {{ t('venues.circle.change') }}
          </button>
        </p>
      </section>
      <input
        v-model="word"
        class="input"
        type="search"
        :placeholder="t('venues.circle.search')"
        :aria-label="t('venues.circle.search')"
      />
      <ul v-if="data.units.length" class="card list">
        <li v-for="it in data.units" :key="it.id" class="unit">
          <p class="spread">
            <b>{{ it.name }}</b>
            <span v-if="it.isOutside" class="tag ink">{{ t('venues.circle.isOutside') }}</span>
          </p>
          <p class="small quiet">
            {{ t('venues.circle.members', { n: it.members }) }} ·
            {{ it.address ?? t('venues.circle.noPlace') }}
          </p>
          <p v-if="it.nearest" class="small quiet">
            {{ t('venues.nearest', { name: it.nearest.name, far: distance(it.nearest.metres) }) }}
          </p>
          <button type="button" class="button slim soft" @click="open(it)">
            {{ t('venues.circle.place') }}
          </button>
        </li>
      </ul>
    </template>
    <FormSheet
      v-if="place"
      :title="place.name"
      :confirm="t('act.save')"
      testid="place-save"
      :run="savePlace"
      @close="place = undefined"
    >
      <Field v-model="place.address" :label="t('venues.circle.address')" limit="SetRegisteredPlace.address" />
      <PositionFields v-model="place.position" />
    </FormSheet>
    <FormSheet
      v-if="policy.open"
      :title="t('venues.circle.change')"
      :confirm="t('act.save')"
      testid="circle-save"
      :run="savePolicy"
      @close="policy.open = false"
    >
      <Field v-model="policy.metres" :label="t('venues.circle.metres')" type="number" min="100" max="10000" />
      <Field v-model="policy.source" :label="t('venues.circle.source')" limit="SetCirclePolicy.source" />
    </FormSheet>
  </div>
</template>

<style scoped>
.unit .button {
  margin-top: 6px;
}
</style>
