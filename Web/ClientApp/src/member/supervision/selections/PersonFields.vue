<script setup lang="ts">
/** Who somebody without an account is. A member is asked only for a phone. */
defineProps<{ known?: boolean }>()
const name = defineModel<string>('name', { required: true })
const phone = defineModel<string>('phone', { required: true })
</script>

<template>
  <label v-if="!known" class="field">
    <span>{{ $t('selections.name') }}</span>
    <input v-model="name" class="input" maxlength="40" required data-testid="name" />
  </label>
  <label class="field">
    <span>{{ $t('selections.phone') }}</span>
    <input v-model="phone" class="input" type="tel" :required="!known" data-testid="phone" />
  </label>
</template>
