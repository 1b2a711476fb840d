<script setup lang="ts">
import { ref, watchEffect } from 'vue'
import type { ProofPlan } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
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
  <label class="field">
    <span>{{ t('tasks.proof.title') }}</span>
    <select v-model="choice" class="input" required data-testid="proof">
      <optgroup :label="t('tasks.proof.facts')">
        <option v-for="it in GATHERINGS" :key="it" :value="`gatherings/${it}`">{{ term('type', it) }}</option>
        <option v-for="it in COUNTS" :key="it" :value="it">{{ t(`tasks.proof.${it}`) }}</option>
      </optgroup>
      <optgroup :label="t('tasks.proof.ratio')">
        <option v-for="it in ratios" :key="it.id" :value="`ratio/${it.id}`">{{ say(it) }}</option>
      </optgroup>
      <option value="account">{{ t('tasks.proof.account') }}</option>
    </select>
  </label>
  <label v-if="choice.startsWith('ratio')" class="field">
    <span>{{ t('tasks.proof.percent') }}</span>
    <input v-model.number="target" class="input" type="number" min="0.1" max="100" step="0.1" required />
  </label>
  <label v-else-if="choice && choice !== 'account'" class="field">
    <span>{{ t('tasks.proof.times') }}</span>
    <input v-model.number="target" class="input" type="number" min="1" max="999" required />
  </label>
</template>
