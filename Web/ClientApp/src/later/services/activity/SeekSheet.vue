<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { get, post } from '@/shared/api/http'
import type { ActivityPage } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { fromField, toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import Picker, { type Choice } from '../Picker.vue'

/** The organisers choose how a host is found. */
const WAYS = ['own', 'rota', 'claim', 'joint', 'bid'] as const
const props = defineProps<{ activity: ActivityPage; reload: () => Promise<unknown> }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useFormat()
const [way, hosts, deadline] = [ref<(typeof WAYS)[number]>('own'), ref<Choice[]>([]), ref('')]
const criteria = reactive(
  [50, 30, 20].map((weight, nth) => ({ name: t(`activity.bid.usual.${nth}`), weight })),
)
const weights = computed(() => criteria.reduce((sum, it) => sum + Number(it.weight), 0))
const find = async (q?: string) => (await get('/api/activities/units', { q })).units

async function send() {
  const terms =
    way.value === 'bid'
      ? { criteria, deadline: fromField(deadline.value) }
      : { hosts: hosts.value.map((it) => it.id) }
  await post(
    '/api/activities/{id}/seek',
    { way: way.value, ...terms },
    { id: props.activity.brief.id },
  ).finally(props.reload)
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('activity.seek')"
    :confirm="t('act.confirm')"
    testid="seek-send"
    draft
    :run="send"
    @close="emit('close')"
  >
    <div class="choices" role="radiogroup" :aria-label="t('activity.seek')">
      <label v-for="it in WAYS" :key="it" class="choice"
        ><input v-model="way" type="radio" name="way" :value="it" :data-testid="`way-${it}`" /><span>{{
          t(`activity.ways.${it}`)
        }}</span></label
      >
    </div>
    <p class="quiet">{{ t(`activity.wayHints.${way}`) }}</p>
    <p v-if="way === 'rota' && activity.line.length">
      {{ t('activity.line', { names: activity.line.map((it) => it.name).join(t('activity.and')) }) }}
    </p>
    <Picker v-if="way === 'joint'" v-model="hosts" :label="t('activity.fields.hosts')" :find="find" />
    <template v-if="way === 'bid'">
      <Field
        v-model="deadline"
        :label="t('activity.bid.deadline')"
        type="datetime-local"
        :max="toField(activity.brief.startsAt)"
        name="deadline"
      />
      <fieldset class="stack">
        <legend class="legend">{{ t('activity.bid.weights', { n: weights }) }}</legend>
        <div v-for="(it, nth) in criteria" :key="nth" class="criterion">
          <Field
            v-model="it.name"
            :label="t('activity.bid.criterion', { n: nth + 1 })"
            hide-label
            limit="BidCriterion.name"
          />
          <input
            v-model.number="it.weight"
            class="input"
            type="number"
            min="1"
            max="98"
            required
            :aria-label="t('activity.bid.weightOf', { name: it.name })"
          />
        </div>
      </fieldset>
      <p class="row">
        <button
          v-if="criteria.length < 6"
          type="button"
          class="button slim"
          @click="criteria.push({ name: '', weight: 10 })"
        >
          {{ t('activity.bid.addCriterion') }}
        </button>
        <button v-if="criteria.length > 3" type="button" class="button slim bare" @click="criteria.pop()">
          {{ t('activity.removeLast') }}
        </button>
      </p>
    </template>
  </FormSheet>
</template>

<style scoped>
.criterion {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 5.5rem;
  gap: 8px;
}
</style>
