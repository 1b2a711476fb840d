<script setup lang="ts">
import { computed, reactive } from 'vue'
import ChoiceField from '@/member/elections/ChoiceField.vue'
import NumberField from '@/member/elections/NumberField.vue'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import AmendButton from '@/shared/pages/AmendButton.vue'
import AmendmentList from '@/shared/pages/AmendmentList.vue'
import { post } from '@/shared/api/http'
import type { SelectionDesk, SelectionResult } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import PickButton from './PickButton.vue'

/** How a selection ends: with an appointment, a candidacy, or nobody. */
const props = defineProps<{ desk: SelectionDesk }>()
const emit = defineEmits<{ done: [] }>()
const { t } = useFormat()
const NOBODY = 'nobody'
const { id } = props.desk.post
const state = computed(() => props.desk.post.state)
const chosen = computed(() => props.desk.candidates.find((it) => it.stage === 'chosen'))
const form = reactive({
  application: '',
  result: 'appointment' as SelectionResult,
  years: 3,
  answer: t('contacts.result.thanks'),
})
const agreed = computed(() =>
  props.desk.post.takesApplications ? [] : props.desk.candidates.filter((it) => it.stage === 'agreed'),
)
const people = computed(() => [
  ...agreed.value.map((it) => [it.id, it.name] as const),
  [NOBODY, t('contacts.result.nobody')] as const,
])
const results = computed(() =>
  (['appointment', 'candidacy'] as const).map((it) => [it, t(`contacts.result.${it}`)] as const),
)

const end = () =>
  post(
    '/api/selections/{id}/end',
    { ...form, application: form.application === NOBODY ? undefined : form.application },
    { id },
  )
const install = (member?: string) => post('/api/selections/{id}/install', { member }, { id })
</script>

<template>
  <section class="card stack" data-testid="result" :data-state="state">
    <h2>{{ t('contacts.result.title') }}</h2>
    <p v-if="chosen"><b>{{ chosen.name }} · {{ t(`contacts.result.${desk.result}`) }}</b></p>
    <p class="small quiet">{{ t(`contacts.result.states.${state}`) }}</p>
    <p v-if="state === 'open' && !desk.hasContact" class="small">
      <RouterLink class="link" :to="`/org/enterprises/${desk.enterprise}`">{{
        t('contacts.result.noContact')
      }}</RouterLink>
    </p>
    <p v-if="chosen" class="small">
      <RouterLink
        class="link"
        :to="`/org/${desk.result === 'candidacy' ? 'elections' : 'offices'}?node=${desk.node}`"
        >{{ t(`contacts.result.to.${desk.result}`) }}</RouterLink
      >
    </p>
    <div v-if="state === 'open' || state === 'chosen'" class="row">
      <ActButton
        v-if="chosen?.hasAccount"
        :label="t('contacts.result.install')"
        testid="install"
        :run="install"
        @done="emit('done')"
      >
        <p>{{ chosen.name }} · {{ t(`contacts.result.${desk.result}`) }}</p>
      </ActButton>
      <PickButton
        v-else-if="chosen"
        :label="t('contacts.result.install')"
        testid="install"
        :node="desk.node"
        :run="install"
        @done="emit('done')"
      />
      <ActButton
        :label="t(agreed.length ? 'contacts.result.choose' : 'contacts.result.close')"
        :primary="agreed.length > 0"
        testid="end"
        :run="end"
        @open="form.application = agreed[0]?.id ?? NOBODY"
        @done="emit('done')"
      >
        <ChoiceField v-model="form.application" :label="t('contacts.result.who')" :options="people" />
        <template v-if="form.application !== NOBODY">
          <ChoiceField v-model="form.result" :label="t('contacts.result.title')" :options="results" />
          <NumberField
            v-if="form.result === 'appointment'"
            v-model="form.years"
            :label="t('contacts.result.years')"
            :min="1"
            :max="5"
          />
        </template>
        <Field
          v-model="form.answer"
          :label="t('contacts.result.answer')"
          limit="EndSelection.answer"
          testid="text"
        />
      </ActButton>
    </div>
    <p v-if="desk.mayAmend?.includes('selectionReopened')" class="row">
      <AmendButton
        kind="selectionReopened"
        :run="(request) => post('/api/selections/{id}/reopen', request, { id })"
        @done="emit('done')"
      >
        <p class="quiet">{{ t('contacts.result.reopenHint') }}</p>
      </AmendButton>
    </p>
    <AmendmentList :lines="desk.amendments" />
  </section>
</template>
