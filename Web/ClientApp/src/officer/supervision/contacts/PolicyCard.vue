<script setup lang="ts">
import { ref } from 'vue'
import NumberField from '@/member/elections/NumberField.vue'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import { get, post } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'
import { fieldsUnder, useEdit } from '@/shared/forms/edits/useEdit'
import DayField from './DayField.vue'
import { inDays } from './days'

/** The pass mark and the time to answer a filing, with every version. The root's secretary can change them. */
const { t, date } = useFormat()
const { data, load } = useGet('/api/enterprise-contact/policy')
const draft = () => ({ ...data.value!.versions[0]!, reason: '', source: '', since: inDays(0) })
const edit = useEdit(
  fieldsUnder('contacts.policy', ['passMark', 'answerDays']),
  async () => (await get('/api/enterprise-contact/policy')).versions[0]!,
)
const form = ref<ReturnType<typeof draft>>()
const save = () => edit.save(form.value!, (values) => post('/api/enterprise-contact/policy', values))
</script>

<template>
  <section v-if="data" class="card stack">
    <h2>{{ t('contacts.policy.title') }}</h2>
    <p>{{ t('contacts.policy.text', { ...data.current }) }}</p>
    <p v-for="it in data.versions.slice(0, -1)" :key="it.version" class="small quiet">
      {{ t('contacts.policy.version', { ...it, since: date(it.since) }) }}
    </p>
    <div v-if="data.canChange" class="row">
      <ActButton
        :label="t('contacts.policy.change')"
        :confirm="t('act.save')"
        testid="policy"
        :run="save"
        @open="form = edit.begin(draft())"
        @done="load"
      >
        <template v-if="form">
          <NumberField v-model="form.passMark" :label="t('contacts.policy.passMark')" :min="1" :max="100" />
          <NumberField
            v-model="form.answerDays"
            :label="t('contacts.policy.answerDays')"
            :min="1"
            :max="60"
          />
          <Field v-model="form.reason" :label="t('contacts.policy.reason')" limit="SetContactPolicy.reason" />
          <Field v-model="form.source" :label="t('contacts.policy.source')" limit="SetContactPolicy.source" />
          <DayField v-model="form.since" :label="t('contacts.policy.since')" :from="0" :to="365" />
          <p class="small quiet">{{ t('contacts.policy.running') }}</p>
        </template>
      </ActButton>
    </div>
  </section>
</template>
