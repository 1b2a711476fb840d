<script setup lang="ts">
import type { DisasterRecoveryView } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** What would be lost if the database's disk died now. */
defineProps<{ recovery: DisasterRecoveryView }>()
const { say } = useFormat()
</script>

<template>
  <p
    class="card"
    :class="{ exposed: recovery.needsCopy || recovery.keyIsSaved === false }"
    data-testid="recovery"
  >
    {{ say(recovery) }}
  </p>
</template>

<style scoped>
p {
  overflow-wrap: anywhere;
}
.exposed {
  color: var(--ochre);
}
</style>
