<script setup lang="ts">
import TooLong from '@/shared/components/TooLong.vue'

/** A text of up to 500 characters. */
const props = defineProps<{ label: string; optional?: boolean; rows?: number; testid?: string }>()
const text = defineModel<string>({ required: true })
</script>

<template>
  <label class="field">
    <span>{{ label }}</span>
    <textarea
      v-model="text"
      class="input"
      :rows="rows ?? 3"
      :required="!optional"
      :data-testid="props.testid ?? 'step-text'"
    />
    <TooLong :text="text" :most="500" />
  </label>
</template>
