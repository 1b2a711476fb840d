<script setup lang="ts">
import { ref } from 'vue'
import { get, post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { serverNow } from '@/shared/live/clock'
import { useGet } from '@/shared/reading/useGet'
import { useEdit } from '@/shared/forms/edits/useEdit'

/** The officers' target and the validity of certificates. The root's secretary can change them. */
const { t, date } = useFormat()
const { data, load } = useGet('/api/training/policy')
const today = toField(serverNow()).slice(0, 10)
const draft = () => ({ ...data.value!.policy, reason: '', source: '', since: today })
const edit = useEdit(
  { officerHours: 'training.policy.hours', certificateYears: 'training.policy.years' },
  async () => (await get('/api/training/policy')).policy,
)
const form = ref<ReturnType<typeof draft>>()

async function save() {
  await edit.save(form.value!, (values) => post('/api/training/policy', values))
  await load()
  form.value = undefined
}
</script>

<template>
  <section v-if="data" class="card stack">
    <h2>{{ t('training.policy.title') }}</h2>
    <p class="small">
      {{ t('training.policy.text', { hours: data.policy.officerHours, n: data.policy.certificateYears }) }}
    </p>
    <p v-if="data.policy.version" class="small quiet">
      {{ t('training.policy.since') }} {{ date(data.policy.since) }} · {{ data.policy.source }} ·
      {{ data.policy.reason }}
    </p>
    <p v-if="data.canChange">
      <button type="button" class="button slim" data-testid="policy-edit" @click="form = edit.begin(draft())">
        {{ t('training.desk.edit') }}
      </button>
    </p>
    <FormSheet
      v-if="form"
      :title="t('training.policy.title')"
      :confirm="t('act.save')"
      testid="policy-save"
      :run="save"
      @close="form = undefined"
    >
      <Field
        v-model="form.officerHours"
        :label="t('training.policy.hours')"
        type="number"
        min="32"
        max="500"
        name="officerHours"
      />
      <Field
        v-model="form.certificateYears"
        :label="t('training.policy.years')"
        type="number"
        min="1"
        max="10"
        name="certificateYears"
      />
      <Field v-model="form.reason" :label="t('training.desk.reason')" limit="SetTrainingPolicy.reason" />
      <Field v-model="form.source" :label="t('training.policy.source')" limit="SetTrainingPolicy.source" />
      <Field v-model="form.since" :label="t('training.policy.since')" type="date" :min="today" name="since" />
    </FormSheet>
  </section>
</template>
