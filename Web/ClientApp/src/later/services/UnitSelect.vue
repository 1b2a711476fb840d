<script setup lang="ts">
import type { HostUnit } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'

defineProps<{ label: string; units: HostUnit[] }>()
const unit = defineModel<string>({ required: true })
</script>

<template>
  <Field v-model="unit" :label="label" testid="unit">
    <option v-for="it in units" :key="it.id" :value="it.id">{{ it.name }}</option>
  </Field>
</template>
