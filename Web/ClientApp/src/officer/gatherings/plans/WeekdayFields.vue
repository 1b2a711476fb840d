<script setup lang="ts">
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'

/** A day of each month, such as its second Friday. */
const week = defineModel<number>('week', { required: true })
const weekday = defineModel<number>('weekday', { required: true })
const { t } = useFormat()
</script>

<template>
  <Field v-model="week" :label="t('plans.rule.week')" optional testid="rule-week">
    <option v-for="it in 5" :key="it" :value="it">{{ t(`plans.rule.weeks.${it}`) }}</option>
  </Field>
  <Field v-model="weekday" :label="t('plans.rule.weekday')" optional testid="rule-weekday">
    <option v-for="it in 7" :key="it" :value="it">{{ t(`plans.rule.weekdays.${it}`) }}</option>
  </Field>
</template>
