<script setup lang="ts" generic="T">
import Field from '@/shared/forms/Field.vue'

defineProps<{ label: string; options: readonly (readonly [value: T, word: string])[] }>()
const value = defineModel<T>({ required: true })
</script>

<template>
  <Field v-model="value" :label="label" optional>
    <option v-for="([it, word], index) in options" :key="index" :value="it">{{ word }}</option>
  </Field>
</template>
