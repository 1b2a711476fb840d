<script setup lang="ts" generic="T">
defineProps<{ label: string; options: readonly (readonly [value: T, word: string])[] }>()
const value = defineModel<T>({ required: true })
</script>

<template>
  <label class="field">
    <span>{{ label }}</span>
    <select v-model="value" class="input">
      <option v-for="([it, word], index) in options" :key="index" :value="it">{{ word }}</option>
    </select>
  </label>
</template>
