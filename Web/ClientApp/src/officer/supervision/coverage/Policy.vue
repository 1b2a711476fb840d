<script setup lang="ts">
import { ref } from 'vue'
import { get, post } from '@/shared/api/http'
import type { CoveragePolicy, Cycle } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useGet } from '@/shared/reading/useGet'
import { fieldsUnder, useEdit } from '@/shared/forms/edits/useEdit'
import Frame from './Frame.vue'

/** The versions of the policy on visits and ties, and the form for the next. */
const CYCLES: Cycle[] = ['month', 'quarter', 'halfYear', 'year']
const NUMBERS = [
  { key: 'tiesMost', min: 1, max: 100 },
  { key: 'largeTies', min: 0, max: 10 },
  { key: 'socialTies', min: 0, max: 10 },
  { key: 'massMonths', min: 0, max: 60 },
] as const
const { t, date } = useFormat()
const { data, refusal, load } = useGet('/api/coverage/policy')
const edit = useEdit(
  {
    ...fieldsUnder(
      'coverage.policy',
      NUMBERS.map((it) => it.key),
    ),
    visitEvery: ['coverage.policy.visitEvery', (it: Cycle) => t(`coverage.cycle.${it}`)],
  },
  async () => (await get('/api/coverage/policy')).versions[0]!,
)
const draft = ref<CoveragePolicy>()

async function save() {
  const { version, tiesMost, visitEvery, largeTies, socialTies, massMonths, source } = draft.value!
  await edit.save({ version, tiesMost, visitEvery, largeTies, socialTies, massMonths, source }, (values) =>
    post('/api/coverage/policy', values),
  )
  draft.value = undefined
  await load()
}
</script>

<template>
  <Frame>
    <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!data" :rows="5" />
    <template v-else>
      <p class="quiet">{{ t('coverage.policy.lead') }}</p>
      <button
        v-if="data.maySet"
        type="button"
        class="button"
        data-testid="policy-change"
        @click="draft = edit.begin({ ...data.versions[0]!, source: '' })"
      >
        {{ t('coverage.policy.change') }}
      </button>
      <section v-for="it in data.versions" :key="it.version" class="card stack" data-testid="policy-version">
        <h2>
          {{ it.version ? t('coverage.since', { day: date(it.starts) }) : t('coverage.policy.default') }}
          <span v-if="it.version === data.inForce" class="tag ink">{{ t('coverage.policy.inForce') }}</span>
        </h2>
        <ul class="list">
          <li class="spread">
            {{ t('coverage.policy.visitEvery') }}<b>{{ t(`coverage.cycle.${it.visitEvery}`) }}</b>
          </li>
          <li v-for="{ key } in NUMBERS" :key="key" class="spread">
            {{ t(`coverage.policy.${key}`) }}<b class="figure">{{ it[key] }}</b>
          </li>
        </ul>
        <p v-if="it.source" class="small quiet">{{ t('coverage.policy.source') }} · {{ it.source }}</p>
      </section>
    </template>
    <FormSheet
      v-if="draft"
      :title="t('coverage.policy.change')"
      :confirm="t('act.save')"
      testid="policy-save"
      :run="save"
      @close="draft = undefined"
    >
      <Field v-model="draft.visitEvery" :label="t('coverage.policy.visitEvery')" optional name="visitEvery">
        <option v-for="it in CYCLES" :key="it" :value="it">{{ t(`coverage.cycle.${it}`) }}</option>
      </Field>
      <Field
        v-for="{ key, min, max } in NUMBERS"
        :key="key"
        v-model="draft[key]"
        :label="t(`coverage.policy.${key}`)"
        type="number"
        :min="min"
        :max="max"
      />
      <Field
        v-model="draft.source"
        :label="t('coverage.policy.source')"
        limit="SetCoveragePolicy.source"
        testid="policy-source"
      />
    </FormSheet>
  </Frame>
</template>
