<script setup lang="ts">
import type { HostUnit } from '@/shared/api/schema'

defineProps<{ label: string; units: HostUnit[] }>()
const unit = defineModel<string>({ required: true })
</script>

<template>
  <label class="field"
    ><span>{{ label }}</span
    ><select v-model="unit" class="input" required data-testid="unit">
      <option v-for="it in units" :key="it.id" :value="it.id">{{ it.name }}</option>
    </select></label
  >
</template>
