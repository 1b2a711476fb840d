<script setup lang="ts">
import { ref } from 'vue'
import { get, post } from '@/shared/api/http'
import type { DisclosurePolicy } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { serverNow } from '@/shared/live/clock'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'
import { fieldsUnder, useEdit } from '@/shared/forms/edits/useEdit'
import Quarters from './Quarters.vue'

/** How often reports are delivered and how long they are kept. */
const HOURS = [1, 2, 3, 4, 6, 8, 12, 24]
const { t, date } = useFormat()
const { data, refusal, load } = useGet('/api/disclosure-policy')
const edit = useEdit(
  fieldsUnder('sealed', ['hours', 'years']),
  async () => (await get('/api/disclosure-policy')).policy,
)
const form = ref<DisclosurePolicy>()
const tomorrow = toField(serverNow() + 86_400_000).slice(0, 10)

async function save() {
  await edit.save(form.value!, (values) => post('/api/disclosure-policy', values))
  form.value = undefined
  await load()
}
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!data" :rows="3" />
    <template v-else>
      <section class="card stack">
        <p>{{ t('sealed.every', { n: data.policy.hours }) }}</p>
        <p>{{ t('sealed.keptFor', { n: data.policy.years }) }}</p>
        <p v-if="data.policy.version" class="small quiet">
          {{ t('sealed.version', { ...data.policy, since: date(data.policy.since) }) }}
        </p>
        <div v-if="data.mayChange">
          <button
            type="button"
            class="button slim"
            @click="form = edit.begin({ ...data.policy, reason: '', source: '', since: tomorrow })"
          >
            {{ t('sealed.amend') }}
          </button>
        </div>
      </section>
      <Quarters :quarters="data.quarters" />
    </template>
    <FormSheet
      v-if="form"
      :title="t('sealed.policy')"
      :confirm="t('act.save')"
      testid="policy-save"
      :run="save"
      @close="form = undefined"
    >
      <Field v-model="form.hours" :label="t('sealed.hours')" optional>
        <option v-for="it in HOURS" :key="it" :value="it">{{ it }}</option>
      </Field>
      <Field v-model="form.years" :label="t('sealed.years')" type="number" min="1" max="30" />
      <Field
        v-for="it in ['reason', 'source'] as const"
        :key="it"
        v-model="form[it]"
        :label="t(`sealed.${it}`)"
        :limit="`SetDisclosurePolicy.${it}`"
      />
      <Field v-model="form.since" :label="t('sealed.since')" type="date" :min="tomorrow" />
      <p class="small quiet">{{ t('sealed.amendLine') }}</p>
    </FormSheet>
  </div>
</template>
