<script setup lang="ts">
import type { DuesReceipt } from '@/shared/api/schema'

defineProps<{ channels: DuesReceipt['channel'][]; simulated: boolean }>()
const channel = defineModel<DuesReceipt['channel']>()
</script>

<template>
  <fieldset v-if="channels.length">
    <legend class="sr-only">{{ $t('dues.channel') }}</legend>
    <label v-for="it in channels" :key="it" class="row">
      <input v-model="channel" type="radio" name="channel" :value="it" required />
      {{ $t(`dues.channels.${it}`) }}
      <span v-if="simulated" class="tag">{{ $t('dues.simulated') }}</span>
    </label>
  </fieldset>
  <p v-else>{{ $t('dues.cashOnly') }}</p>
</template>

<style scoped>
label {
  min-height: 3rem;
  gap: 12px;
  border-top: 1px solid var(--line);
}
input {
  width: 1.25rem;
  height: 1.25rem;
  margin: 0;
}
</style>
