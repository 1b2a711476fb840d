<script setup lang="ts">
import { computed } from 'vue'
import type { DutyProof } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** Which duties a meeting proves, or what it lacks. */
const props = defineProps<{ proof: DutyProof }>()
const { t, say } = useFormat()
const chosen = computed(() => props.proof.duties.filter((it) => it.chosen))
const proved = computed(() => chosen.value.filter((it) => it.proves))
const duties = computed(() => (proved.value.length ? proved : chosen).value.map(say).join(t('agenda.and')))
const verdict = computed(() => {
  if (!proved.value.length) return props.proof.longEnough || !props.proof.enoughPresent ? 'few' : 'short'
  if (props.proof.forBranches) return 'branches'
  return props.proof.isSigned ? 'proven' : 'unsigned'
})
</script>

<template>
  <p v-if="duties" class="small" data-testid="duty-proof">
    {{ t(`console.proof.${verdict}`, { duties, n: proof.shortestMinutes }) }}
  </p>
  <p v-else-if="proof.groupStudy" class="small">{{ t('console.proof.groupStudy') }}</p>
</template>
