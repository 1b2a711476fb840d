<script setup lang="ts">
import { ref, watchEffect } from 'vue'
import type { ProofPlan } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useGet } from '@/shared/reading/useGet'

/** Chooses the fact that will prove something. A written account comes last: it is for what Hub does not hold. */
const plan = defineModel<ProofPlan>({ required: true })
const GATHERINGS = [
  'themeDay',
  'lesson',
  'branchMeeting',
  'branchCommittee',
  'groupMeeting',
  'organisationalLife',
]
const COUNTS = ['results', 'bulletins', 'visits']
const { t, say, term } = useFormat()
const { data: ratios } = useGet('/api/task-books/ratios')
const [choice, target] = [ref(''), ref(1)]

watchEffect(() => {
  const [kind, subject] = choice.value.split('/') as [ProofPlan['kind'], string?]
  plan.value = { kind, subject, target: kind === 'ratio' ? Math.round(target.value * 10) : target.value }
})
</script>

<template>
  <Field v-model="choice" :label="t('tasks.proof.title')" testid="proof">
    <optgroup :label="t('tasks.proof.facts')">
      <option v-for="it in GATHERINGS" :key="it" :value="`gatherings/${it}`">{{ term('type', it) }}</option>
      <option v-for="it in COUNTS" :key="it" :value="it">{{ t(`tasks.proof.${it}`) }}</option>
    </optgroup>
    <optgroup :label="t('tasks.proof.ratio')">
      <option v-for="it in ratios" :key="it.id" :value="`ratio/${it.id}`">{{ say(it) }}</option>
    </optgroup>
    <option value="account">{{ t('tasks.proof.account') }}</option>
  </Field>
  <Field
    v-if="choice.startsWith('ratio')"
    v-model="target"
    :label="t('tasks.proof.percent')"
    type="number"
    min="0.1"
    max="100"
    step="0.1"
  />
  <Field
    v-else-if="choice && choice !== 'account'"
    v-model="target"
    :label="t('tasks.proof.times')"
    type="number"
    min="1"
    max="999"
  />
</template>
