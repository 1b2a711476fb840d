<script setup lang="ts">
import type { Sensitive } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { PURPOSES } from './purposes'

/** Stands next to a sensitive field. */
defineProps<{ of: Sensitive }>()
const { say } = useFormat()
</script>

<template>
  <p class="small quiet" :data-testid="`purpose-${of}`">{{ say(PURPOSES[of]) }}</p>
</template>
