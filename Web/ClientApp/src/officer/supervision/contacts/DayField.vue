<script setup lang="ts">
import Field from '@/shared/forms/Field.vue'
import { inDays } from './days'

/** A day between two others, which are counted from today. */
defineProps<{ label: string; from: number; to: number }>()
const day = defineModel<string>({ required: true })
</script>

<template>
  <Field v-model="day" :label="label" type="date" :min="inDays(from)" :max="inDays(to)" />
</template>
