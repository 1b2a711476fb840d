<script setup lang="ts">
import Field from '@/shared/forms/Field.vue'

/** Who somebody without an account is. A member is asked only for a phone. */
defineProps<{ known?: boolean }>()
const name = defineModel<string>('name', { required: true })
const phone = defineModel<string>('phone', { required: true })
</script>

<template>
  <Field
    v-if="!known"
    v-model="name"
    :label="$t('selections.name')"
    limit="EnterSelection.name"
    testid="name"
  />
  <Field v-model="phone" :label="$t('selections.phone')" type="tel" :optional="known" testid="phone" />
</template>
