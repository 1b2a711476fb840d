<script setup lang="ts">
import type { CoordinateSystem } from '@/shared/api/schema'

/** Nothing is chosen at first, because a wrong system moves a place by hundreds of metres. */
const system = defineModel<CoordinateSystem | undefined>({ required: true })
</script>

<template>
  <label class="field"
    ><span>{{ $t('venues.fields.system') }}</span
    ><select v-model="system" class="input" required data-testid="system">
      <option v-for="it in ['gcj02', 'bd09', 'wgs84']" :key="it" :value="it">
        {{ $t(`venues.systems.${it}`) }}
      </option>
    </select></label
  >
</template>
