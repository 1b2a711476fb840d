<script setup lang="ts">
import Field from '@/shared/forms/Field.vue'

defineProps<{ label: string; min: number; max: number }>()
const value = defineModel<number>()
</script>

<template>
  <Field v-model="value" :label="label" type="number" inputmode="numeric" :min="min" :max="max" />
</template>
