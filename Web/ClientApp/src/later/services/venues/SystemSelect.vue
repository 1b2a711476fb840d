<script setup lang="ts">
import type { CoordinateSystem } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'

/** Nothing is chosen at first, because a wrong system moves a place by hundreds of metres. */
const system = defineModel<CoordinateSystem | undefined>({ required: true })
</script>

<template>
  <Field v-model="system" :label="$t('venues.fields.system')" testid="system">
    <option v-for="it in ['gcj02', 'bd09', 'wgs84']" :key="it" :value="it">
      {{ $t(`venues.systems.${it}`) }}
    </option>
  </Field>
</template>
