<script setup lang="ts">
import type { ContractFiling } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { serverNow } from '@/shared/live/clock'

/** A filing and its answer. It is ochre only for a reader who can answer it and is late. */
defineProps<{ filing: ContractFiling; who: string; by?: string; answeredBy?: string; mine?: boolean }>()
const { t, date, dayOnly } = useFormat()
</script>

<template>
  <li class="stack" data-testid="filing" :data-state="filing.state">
    <div>
      <b>{{ [who, t(`contacts.contracts.kinds.${filing.kind}`)].filter(Boolean).join(' · ') }}</b>
      <p class="small quiet">
        {{ t('contacts.contracts.days', { filed: date(filing.at), day: date(filing.effectiveOn) }) }}
        {{ by }}
      </p>
    </div>
    <p class="text">{{ filing.text }}</p>
    <p v-if="filing.answeredAt" class="text small">
      {{ [answeredBy, date(filing.answeredAt), filing.answer].filter(Boolean).join(' · ') }}
    </p>
    <div class="row">
      <span
        class="tag"
        :class="{ pine: filing.state === 'acknowledged', ochre: mine && filing.dueAt <= serverNow() }"
        >{{ t(`contacts.contracts.states.${filing.state}`, { day: dayOnly(filing.dueAt - 1) }) }}</span
      >
      <span v-if="filing.late" class="tag" data-testid="filed-late">{{ t('contacts.contracts.late') }}</span>
    </div>
    <slot />
  </li>
</template>

<style scoped>
.text {
  white-space: pre-line;
  overflow-wrap: anywhere;
}
</style>
