<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import ChoiceField from '@/member/elections/ChoiceField.vue'
import NameChoices from '@/member/elections/NameChoices.vue'
import OverviewCard from '@/member/elections/OverviewCard.vue'
import { idsOf } from '@/member/elections/step'
import { post } from '@/shared/api/http'
import type { EvaluationsView, Nominee } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'
import { serverNow } from '@/shared/live/clock'
import { closingYear } from '@/shared/format/closingYear'
import { toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { useAskedYear } from './useAskedYear'

const { view, node, inMeeting } = defineProps<{ view: EvaluationsView; node: string; inMeeting?: boolean }>()
const { t } = useFormat()
const router = useRouter()
const askedYear = useAskedYear()
const today = () => toField(serverNow()).slice(0, 10)
const firstYear = computed(() => askedYear.value ?? closingYear(today()))
const years = computed(() =>
  [...view.openYears].sort((a, b) => +(b === firstYear.value) - +(a === firstYear.value)),
)
const pageOf = (id: string) => `/evaluations/${id}${askedYear.value ? `?year=${askedYear.value}` : ''}`
const form = ref<{ year?: number; onPaper?: boolean; heldOn: string; elsewhere: Nominee[] }>()
const rows = computed(() =>
  view.evaluations.map((it) => ({
    to: pageOf(it.id),
    what: t('evaluations.of', { year: it.year }),
    when: it.heldOn ? Date.parse(it.heldOn) : it.at,
    stage: t(`evaluations.stage.${it.stage}`),
    running: it.stage !== 'announced',
  })),
)

function open() {
  // Where the usual year has its evaluation, the other one has to be chosen on purpose.
  const year = view.openYears.find((it) => it === firstYear.value)
  form.value = {
    year,
    onPaper: inMeeting ? false : undefined,
    heldOn: inMeeting ? today() : '',
    elsewhere: [],
  }
}

async function start() {
  const { year, onPaper, heldOn, elsewhere } = form.value!
  const { id } = await post(
    '/api/nodes/{id}/evaluations',
    { year: year!, onPaper: onPaper!, heldOn: onPaper ? heldOn : undefined, elsewhere: idsOf(elsewhere) },
    { id: node },
  )
  await router.push(pageOf(id))
}
</script>

<template>
  <OverviewCard
    :title="t('evaluations.title')"
    :lead="t('evaluations.lead')"
    :rows="rows"
    :start="view.openYears.length > 0 && t('evaluations.start')"
    data-testid="evaluations"
    @start="open"
  >
    <FormSheet
      v-if="form"
      :title="t('evaluations.title')"
      :confirm="t('evaluations.start')"
      testid="evaluation-start"
      :run="start"
      @close="form = undefined"
    >
      <p class="quiet">{{ t('evaluations.startLine') }}</p>
      <ChoiceField
        v-model="form.year"
        :label="t('evaluations.year')"
        :options="years.map((it) => [it, `${it}`] as const)"
      />
      <ChoiceField
        v-model="form.onPaper"
        :label="t('evaluations.how')"
        :options="[
          [false, t('evaluations.phones')],
          [true, t('evaluations.paper')],
        ]"
      />
      <Field
        v-if="form.onPaper"
        v-model="form.heldOn"
        :label="t('evaluations.heldOn')"
        :hint="t('evaluations.heldOnLine')"
        type="date"
        :min="form.year && `${form.year}-01-01`"
        :max="today()"
        testid="evaluation-day"
      />
      <NameChoices
        v-if="view.mobile.length"
        v-model="form.elsewhere"
        :label="t('evaluations.elsewhere')"
        :people="view.mobile"
      />
    </FormSheet>
  </OverviewCard>
</template>
