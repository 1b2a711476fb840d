<script setup lang="ts">
import TooLong from '@/shared/components/TooLong.vue'

defineProps<{ label: string; required?: boolean }>()
const text = defineModel<string>({ required: true })
</script>

<template>
  <label class="field">
    <span>{{ label }}</span>
    <textarea v-model="text" class="input" rows="2" :required="required" data-testid="note" />
    <TooLong :text="text" :most="200" />
  </label>
</template>
