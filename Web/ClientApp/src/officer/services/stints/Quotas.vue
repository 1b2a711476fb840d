<script setup lang="ts">
import { reactive, ref } from 'vue'
import Picker, { type Choice } from '@/later/services/Picker.vue'
import { hoursOf } from '@/later/services/volunteering/hours'
import { get, post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useGet } from '@/shared/reading/useGet'

/** The yearly quotas of the officer's units and how long a stint has to be, with every version. */
const { t } = useFormat()
const { data, load } = useGet('/api/volunteering/quotas')
const [editing, unit] = [ref<'quota' | 'policy'>(), ref<Choice[]>([])]
const form = reactive({ stints: 2, hours: 2, later: 1, source: '' })
const find = async (q?: string) => (await get('/api/volunteering/quotas', { q })).units

async function save() {
  const { year, quotas, policy } = data.value!
  const { stints, hours, later, source } = form
  const node = unit.value[0]?.id ?? ''
  const version = quotas.filter((it) => it.node === node).length
  await (
    editing.value === 'quota'
      ? post('/api/volunteering/quotas', { node, version, year: year + later, stints, source })
      : post('/api/volunteering/policy', {
          version: policy.version,
          year: year + 1,
          minutes: Math.round(hours * 60),
          source,
        })
  ).finally(load)
  editing.value = undefined
}
</script>

<template>
  <section v-if="data" class="card stack">
    <h2>{{ t('volunteering.quota.title') }}</h2>
    <p v-if="!data.quotas.length" class="small quiet">{{ t('volunteering.quota.none') }}</p>
    <ul class="list">
      <li v-for="it in data.quotas" :key="it.node + it.version">
        {{ it.name }}
        <p class="small quiet">
          {{ t('volunteering.quota.line', { n: it.stints, year: it.year }) }} · {{ it.source }}
        </p>
      </li>
    </ul>
    <p class="small quiet">
      {{ t('volunteering.rule', { n: hoursOf(data.policy.minutes) }) }}
      <template v-if="data.policy.version"
        >{{ t('volunteering.quota.from', { year: data.policy.year }) }} · {{ data.policy.source }}</template
      >
    </p>
    <p class="row">
      <button
        v-if="data.units.length"
        type="button"
        class="button slim"
        data-testid="quota-set"
        @click="editing = 'quota'"
      >
        {{ t('volunteering.quota.quota') }}
      </button>
      <button v-if="data.setsPolicy" type="button" class="button slim" @click="editing = 'policy'">
        {{ t('volunteering.quota.policy') }}
      </button>
    </p>
    <FormSheet
      v-if="editing"
      :title="t(`volunteering.quota.${editing}`)"
      :confirm="t('act.save')"
      testid="quota-save"
      :run="save"
      @close="editing = undefined"
    >
      <template v-if="editing === 'quota'">
        <p class="quiet">{{ t('volunteering.quota.hint') }}</p>
        <Picker v-model="unit" :label="t('volunteering.quota.unit')" :find="find" one />
        <Field v-model="form.stints" :label="t('volunteering.quota.stints')" type="number" min="0" max="24" />
        <select v-model="form.later" class="input" :aria-label="t('volunteering.year')">
          <option v-for="it in [0, 1]" :key="it" :value="it">
            {{ t('volunteering.quota.from', { year: data.year + it }) }}
          </option>
        </select>
      </template>
      <Field
        v-else
        v-model="form.hours"
        :label="t('volunteering.quota.hours', { year: data.year + 1 })"
        type="number"
        min="0.5"
        max="8"
        step="0.5"
      />
      <Field v-model="form.source" :label="t('volunteering.quota.source')" limit="SetQuota.source" />
    </FormSheet>
  </section>
</template>
