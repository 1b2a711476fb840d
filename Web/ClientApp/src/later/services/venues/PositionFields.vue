<script setup lang="ts">
import type { Coordinates } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import SystemSelect from './SystemSelect.vue'

const position = defineModel<Partial<Coordinates>>({ required: true })
const MAX = { longitude: 180, latitude: 90 } as const
</script>

<template>
  <SystemSelect v-model="position.system" />
  <Field
    v-for="(most, name) in MAX"
    :key="name"
    v-model="position[name]"
    :label="$t(`venues.fields.${name}`)"
    type="number"
    step="any"
    :min="-most"
    :max="most"
  />
</template>
