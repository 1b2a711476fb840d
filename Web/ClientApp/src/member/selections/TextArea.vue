<script setup lang="ts">
import TooLong from '@/shared/components/TooLong.vue'

defineProps<{ label: string; optional?: boolean }>()
const text = defineModel<string>({ required: true })
</script>

<template>
  <label class="field">
    <span>{{ label }}</span>
    <textarea v-model="text" class="input" rows="3" :required="!optional" data-testid="text" />
    <TooLong :text="text" :most="500" />
  </label>
</template>
