<script setup lang="ts">
import type { AgencyView } from '@/shared/api/schema'

defineProps<{ label: string; agencies: AgencyView[] }>()
const chosen = defineModel<string[]>({ required: true })
</script>

<template>
  <div class="choices" role="group" :aria-label="label">
    <label v-for="it in agencies" :key="it.id" class="choice">
      <input v-model="chosen" type="checkbox" :value="it.id" data-testid="agency-choice" />
      <span>{{ it.name }}</span>
    </label>
  </div>
</template>
