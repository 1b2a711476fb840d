<script setup lang="ts">
import { ref } from 'vue'
import { get, post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useGet } from '@/shared/reading/useGet'
import { fieldsUnder, useEdit } from '@/shared/forms/edits/useEdit'

/** The meeting policy and its versions. The root's secretary can change it. */
const SWITCHES = [
  'halfIsEnough',
  'electByPresent',
  'ageFromMeeting',
  'staffMayStand',
  'postsNeedMajority',
] as const
const DEFAULT_GRACE_MINUTES = 3
const { t, date } = useFormat()
const { data, load } = useGet('/api/meeting-policy')
const edit = useEdit(
  {
    ...Object.fromEntries(SWITCHES.map((it) => [it, `votes.policy.${it}.name`])),
    ...fieldsUnder('votes.policy', ['logYears', 'graceMinutes']),
    notApproving: [
      'votes.policy.notApproving',
      (ids: string[]) => data.value?.committees.filter((it) => ids.includes(it.id)).map((it) => it.name),
    ],
  },
  async () => {
    const { version, policy } = draft(await get('/api/meeting-policy'))
    return { ...policy, version }
  },
)
const form = ref<ReturnType<typeof draft>>()

function draft({ versions, policy, today } = data.value!) {
  return {
    version: versions.length,
    policy: { graceMinutes: DEFAULT_GRACE_MINUTES, ...(versions[0]?.policy ?? policy) },
    reason: '',
    source: '',
    since: today,
  }
}

function open() {
  form.value = { ...draft(), policy: edit.begin(draft().policy) }
}

async function save() {
  const { version, policy, ...grounds } = form.value!
  await edit.save({ ...policy, version }, ({ version, ...policy }) =>
    post('/api/meeting-policy', { ...grounds, version, policy }),
  )
  await load()
  form.value = undefined
}
</script>

<template>
  <section v-if="data" class="card stack" data-testid="meeting-policy">
    <h2>{{ t('votes.policy.title') }}</h2>
    <dl class="stack small">
      <div v-for="it in SWITCHES" :key="it">
        <dt class="quiet">{{ t(`votes.policy.${it}.name`) }}</dt>
        <dd>{{ t(`votes.policy.${it}.${data.policy[it] ? 'on' : 'off'}`) }}</dd>
      </div>
      <div>
        <dt class="quiet">{{ t('votes.policy.logYears') }}</dt>
        <dd>{{ data.policy.logYears }}</dd>
      </div>
      <div>
        <dt class="quiet">{{ t('votes.policy.graceMinutes') }}</dt>
        <dd>{{ data.policy.graceMinutes ?? DEFAULT_GRACE_MINUTES }}</dd>
      </div>
      <div v-if="data.policy.notApproving?.length">
        <dt class="quiet">{{ t('votes.policy.notApproving') }}</dt>
        <dd>{{ data.policy.notApproving.length }}</dd>
      </div>
    </dl>
    <p v-for="it in data.versions" :key="it.version" class="tiny quiet">
      {{ t('votes.policy.version', { n: it.version, day: date(it.since) }) }} · {{ it.source }} ·
      {{ it.reason }}
    </p>
    <p v-if="data.maySet">
      <button type="button" class="button slim" data-testid="policy-edit" @click="open">
        {{ t('votes.policy.change') }}
      </button>
    </p>
    <FormSheet
      v-if="form"
      :title="t('votes.policy.title')"
      :confirm="t('act.save')"
      testid="policy-save"
      :run="save"
      @close="form = undefined"
    >
      <Field
        v-for="it in SWITCHES"
        :key="it"
        v-model="form.policy[it]"
        :label="t(`votes.policy.${it}.name`)"
        optional
      >
        <option :value="false">{{ t(`votes.policy.${it}.off`) }}</option>
        <option :value="true">{{ t(`votes.policy.${it}.on`) }}</option>
      </Field>
      <Field
        v-model="form.policy.logYears"
        :label="t('votes.policy.logYears')"
        type="number"
        min="1"
        max="30"
        name="logYears"
      />
      <Field
        v-model="form.policy.graceMinutes"
        :label="t('votes.policy.graceMinutes')"
        type="number"
        min="1"
        max="5"
        name="graceMinutes"
      />
      <details v-if="data.committees.length" class="fold">
        <summary class="small">{{ t('votes.policy.notApproving') }}</summary>
        <div class="choices">
          <label v-for="it in data.committees" :key="it.id" class="choice">
            <input v-model="form.policy.notApproving" type="checkbox" :value="it.id" />
            <span>{{ it.name }}</span>
          </label>
        </div>
      </details>
      <Field
        v-model="form.reason"
        :label="t('votes.reason')"
        limit="SetMeetingPolicy.reason"
        testid="policy-reason"
      />
      <Field
        v-model="form.source"
        :label="t('votes.policy.source')"
        limit="SetMeetingPolicy.source"
        testid="policy-source"
      />
      <Field
        v-model="form.since"
        :label="t('votes.policy.since')"
        type="date"
        :min="data.today"
        name="since"
      />
    </FormSheet>
  </section>
</template>
