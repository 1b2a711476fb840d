<script setup lang="ts">
defineProps<{ label: string; min: number; max: number }>()
const value = defineModel<number>()
</script>

<template>
  <label class="field">
    <span>{{ label }}</span>
    <input
      v-model.number="value"
      class="input"
      type="number"
      inputmode="numeric"
      :min="min"
      :max="max"
      required
    />
  </label>
</template>
