<script setup lang="ts">
import Field from '@/shared/forms/Field.vue'
import { DAY_MINUTES, clockOfMinutes } from './minutes'

/** From when to when, in minutes of the day. An end at midnight is 24:00. */
defineProps<{ labels: [from: string, to: string] }>()
const from = defineModel<number>('from', { required: true })
const to = defineModel<number>('to', { required: true })

function read(event: Event, end: boolean) {
  const minutes = (event.target as HTMLInputElement).valueAsNumber / 60_000
  if (Number.isNaN(minutes)) return
  if (end) to.value = minutes || DAY_MINUTES
  else from.value = minutes
}
</script>

<template>
  <div class="two">
    <Field
      v-for="(minutes, nth) in [from, to]"
      :key="nth"
      :model-value="clockOfMinutes(minutes % DAY_MINUTES)"
      :label="labels[nth]!"
      type="time"
      :testid="nth ? 'hours-to' : 'hours-from'"
      @input="read($event, nth > 0)"
    />
  </div>
</template>

<style scoped>
.two {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: 12px;
}
</style>
