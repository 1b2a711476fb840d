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
import { useFormat } from '@/shared/format/useFormat'

const { view, node } = defineProps<{ view: EvaluationsView; node: string }>()
const { t } = useFormat()
const router = useRouter()
const form = ref<{ year: number; onPaper: boolean; elsewhere: Nominee[] }>()
const rows = computed(() =>
  view.evaluations.map((it) => ({
    to: `/evaluations/${it.id}`,
    what: t('evaluations.of', { year: it.year }),
    when: it.at,
    stage: t(`evaluations.stage.${it.stage}`),
    running: it.stage !== 'announced',
  })),
)
async function start() {
  const { id } = await post(
    '/api/nodes/{id}/evaluations',
    { ...form.value!, elsewhere: idsOf(form.value!.elsewhere) },
    { id: node },
  )
  await router.push(`/evaluations/${id}`)
}
</script>

<template>
  <OverviewCard
    :title="t('evaluations.title')"
    :lead="t('evaluations.lead')"
    :rows="rows"
    :start="view.openYears.length > 0 && t('evaluations.start')"
    data-testid="evaluations"
    @start="form = { year: view.openYears[0]!, onPaper: false, elsewhere: [] }"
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
        :options="view.openYears.map((it) => [it, `${it}`] as const)"
      />
      <ChoiceField
        v-model="form.onPaper"
        :label="t('evaluations.how')"
        :options="[
          [false, t('evaluations.phones')],
          [true, t('evaluations.paper')],
        ]"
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
