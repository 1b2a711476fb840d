<script setup lang="ts">
import type { CaseSummary } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import CaseTags from './CaseTags.vue'
import { useCaseWords } from './useCaseWords'

/** A case in a list: its state, who has it and the next date. At a desk many have one subject, so `dated` tells them apart. */
defineProps<{ summary: CaseSummary; to: string; current?: boolean; dated?: boolean }>()
const { dayClock } = useFormat()
const { standing } = useCaseWords()
</script>

<template>
  <li>
    <RouterLink
      :to="to"
      class="case"
      :aria-current="current || undefined"
      data-testid="case-row"
      :data-state="summary.ending ?? summary.state"
    >
      <b>{{ summary.subject || $t(`cases.kinds.${summary.kind}`) }}</b>
      <span v-if="dated" class="small quiet">{{
        $t('cases.filedAt', { t: dayClock(summary.filedAt) })
      }}</span>
      <span class="small quiet">{{ standing(summary) }}</span>
      <CaseTags :summary="summary" />
    </RouterLink>
  </li>
</template>

<style scoped>
.case {
  display: grid;
  gap: 4px;
  color: inherit;
  text-decoration: none;
  overflow-wrap: anywhere;
}
</style>
