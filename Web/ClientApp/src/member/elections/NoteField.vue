<script setup lang="ts">
import Field from '@/shared/forms/Field.vue'

defineProps<{ label: string; required?: boolean }>()
const text = defineModel<string>({ required: true })
</script>

<template>
  <Field
    v-model="text"
    :label="label"
    limit="GiveReason.reason"
    :rows="2"
    :optional="!required"
    testid="note"
  />
</template>
