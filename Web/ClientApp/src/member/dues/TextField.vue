<script setup lang="ts">
defineProps<{ label: string; optional?: boolean }>()
const text = defineModel<string>({ required: true })
</script>

<template>
  <label class="field">
    <span>{{ label }}</span>
    <input v-model="text" class="input" autocomplete="off" :required="!optional" />
  </label>
</template>
