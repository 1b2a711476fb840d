<script setup lang="ts">
import type { Ratio } from '@/shared/api/schema'
import Figure from '@/shared/pages/Figure.vue'
import { partsOf } from './facts'

defineProps<{ ratios: Ratio[]; node: string; period: string; asOf: number }>()
</script>

<template>
  <ul class="list">
    <li v-for="it in ratios" :key="it.definition">
      <Figure :ratio="it" :as-of="asOf" :to="partsOf(node, period, it.definition)" />
    </li>
  </ul>
</template>
