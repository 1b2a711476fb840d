<script setup lang="ts">
import { toField } from '@/shared/format/time'
import Field from '@/shared/forms/Field.vue'
import { serverNow } from '@/shared/live/clock'

/** How long a term is, and when it really began. */
defineProps<{ needsStart?: boolean }>()
const years = defineModel<number>('years', { required: true })
const beganOn = defineModel<string>('beganOn', { required: true })
const USUAL = [3, 5]
const terms = [...new Set([...USUAL, years.value])].sort((a, b) => a - b)
const today = toField(serverNow()).slice(0, 10)
</script>

<template>
  <div class="choices" role="group" :aria-label="$t('offices.term')">
    <label v-for="it in terms" :key="it" class="choice">
      <input v-model="years" type="radio" name="years" :value="it" :data-testid="`appoint-years-${it}`" />
      <span>{{ $t('offices.years', { n: it }) }}</span>
    </label>
  </div>
  <Field
    v-model="beganOn"
    :label="$t(needsStart ? 'offices.realStart' : 'offices.beganOn')"
    type="date"
    :max="today"
    :optional="!needsStart"
    testid="term-began"
  />
</template>
