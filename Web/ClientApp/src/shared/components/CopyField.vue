<script setup lang="ts">
import Field from '@/shared/forms/Field.vue'

/** A long text to take elsewhere. A tap selects all of it, which also works where the clipboard is closed to pages. */
defineProps<{ label: string; text: string }>()
const select = (event: Event) => (event.target as HTMLTextAreaElement).select()
</script>

<template>
  <Field
    :model-value="text"
    :label="label"
    optional
    :rows="3"
    readonly
    testid="copy-field"
    @focus="select"
    @click="select"
  />
</template>

<style scoped>
:deep(textarea) {
  font-size: 0.9375rem;
  word-break: break-all;
}
</style>
