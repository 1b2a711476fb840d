<script setup lang="ts">
import { computed } from 'vue'
import type { DutyProof } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** Which duties a meeting proves, or what it lacks. */
const props = defineProps<{ proof: DutyProof }>()
const { t, term } = useFormat()
const duties = computed(() => props.proof.duties.map((it) => term('type', it)).join(t('agenda.and')))
const verdict = computed(() => {
  if (!props.proof.enoughPresent) return 'few'
  if (!props.proof.longEnough) return 'short'
  return props.proof.isSigned ? 'proven' : 'unsigned'
})
</script>

<template>
  <p v-if="duties" class="small" data-testid="duty-proof">{{ t(`console.proof.${verdict}`, { duties }) }}</p>
  <p v-else-if="proof.groupStudy" class="small">{{ t('console.proof.groupStudy') }}</p>
</template>
