<script setup lang="ts">
import type { Coordinates } from '@/shared/api/schema'
import SystemSelect from './SystemSelect.vue'

const position = defineModel<Partial<Coordinates>>({ required: true })
const MOST = { longitude: 180, latitude: 90 } as const
</script>

<template>
  <SystemSelect v-model="position.system" />
  <label v-for="(most, name) in MOST" :key="name" class="field"
    ><span>{{ $t(`venues.fields.${name}`) }}</span
    ><input
      v-model.number="position[name]"
      class="input"
      type="number"
      step="any"
      :min="-most"
      :max="most"
      required
  /></label>
</template>
