<script setup lang="ts">
import { inDays } from './days'

/** A day between two others, which are counted from today. */
defineProps<{ label: string; from: number; to: number }>()
const day = defineModel<string>({ required: true })
</script>

<template>
  <label class="field">
    <span>{{ label }}</span>
    <input v-model="day" class="input" type="date" :min="inDays(from)" :max="inDays(to)" required />
  </label>
</template>
