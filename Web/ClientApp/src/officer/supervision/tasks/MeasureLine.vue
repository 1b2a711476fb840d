<script setup lang="ts">
import { computed, ref } from 'vue'
import { today } from '@/officer/supervision/assessment/pages'
import StepSheet from '@/officer/supervision/assessment/StepSheet.vue'
import { post } from '@/shared/api/http'
import type { MeasurePost, MeasureView } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import AmendmentList from '@/shared/pages/AmendmentList.vue'
import EvidenceLine from './EvidenceLine.vue'
import MeasureAmends from './MeasureAmends.vue'

/** A measure as an `li`. Only its owner sees it in ochre when it is overdue. */
const props = defineProps<{ book: string; measure: MeasureView; asOf: number }>()
const emit = defineEmits<{ changed: [] }>()
const { t, date, term } = useFormat()
const chosen = ref<{ step: MeasureView['steps'][number]; version: number }>()
const day = ref('')
const earlier = computed(() => props.measure.history.flatMap((it) => it.day ?? []))
const postOf = (it: MeasurePost) =>
  `${it.nodeName} ${term('role', it.role)} ${it.vacant ? t('tasks.vacant', { name: it.holders.join(' ') }) : it.holders.join(' ')}`

const send = (text: string) =>
  post(
    '/api/measures/{id}/steps',
    { ...chosen.value!, text, day: day.value || undefined },
    { id: props.measure.id },
  )
</script>

<template>
  <li class="measure" data-testid="measure">
    <div class="spread">
      <p>{{ measure.title }}</p>
      <span
        v-if="measure.state !== 'open' || measure.overdue"
        class="tag"
        :class="{ pine: measure.state === 'done', ochre: measure.overdue && measure.isMine }"
        data-testid="measure-state"
        >{{ t(`tasks.state.${measure.overdue ? 'overdue' : measure.state}`) }}</span
      >
    </div>
    <p class="small quiet">
      <span class="part">{{ postOf(measure.lead) }}</span>
      <span class="part">{{ t('assessment.due', { day: date(measure.deadline) }) }}</span>
      <span v-if="earlier.length" class="part">{{
        t('tasks.earlier', { days: earlier.map(date).join(' → ') })
      }}</span>
    </p>
    <p v-if="measure.support.length" class="small quiet">
      {{ t('tasks.supported', { posts: measure.support.map(postOf).join(' · ') }) }}
    </p>
    <EvidenceLine
      v-if="measure.state !== 'dropped'"
      :evidence="measure.evidence"
      :node="measure.lead.node"
      :year="measure.deadline.slice(0, 4)"
      :as-of="asOf"
    />
    <p v-for="(it, nth) in measure.history" :key="nth" class="small">
      <span class="quiet part">{{ t(`tasks.step.${it.step}`) }} · {{ it.byName }}</span>
      <span class="quiet part">{{ date(it.at) }}</span>
      <span class="part">{{ it.text }}</span>
    </p>
    <AmendmentList :lines="measure.amendments" />
    <div v-if="measure.steps.length || measure.mayAmend.length" class="row">
      <button
        v-for="step in measure.steps"
        :key="step"
        type="button"
        class="button slim"
        :class="{ soft: step === 'move' || step === 'drop' }"
        :data-testid="`measure-${step}`"
        @click="chosen = { step, version: measure.version }"
      >
        {{ t(`tasks.step.${step}`) }}
      </button>
      <MeasureAmends :book="book" :measure="measure" @done="emit('changed')" />
    </div>
    <StepSheet
      v-if="chosen"
      :title="t(`tasks.step.${chosen.step}`)"
      :ask="
        chosen.step === 'accept'
          ? undefined
          : t(chosen.step === 'handIn' ? 'tasks.account' : 'assessment.reason')
      "
      :run="send"
      @close="chosen = undefined"
      @changed="emit('changed')"
    >
      <p class="quiet">{{ measure.title }}</p>
      <Field
        v-if="chosen.step === 'move'"
        v-model="day"
        :label="t('tasks.deadline')"
        type="date"
        :min="today()"
        testid="measure-day"
      />
    </StepSheet>
  </li>
</template>

<style scoped>
.measure {
  display: grid;
  gap: 4px;
}
.part {
  display: inline-block;
  margin-right: 12px;
}
.row {
  flex-wrap: wrap;
}
</style>
