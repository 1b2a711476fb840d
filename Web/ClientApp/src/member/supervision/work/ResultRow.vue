<script setup lang="ts">
import type { ResultLine } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { nameOf } from '@/shared/pages/people'

/** One result, with what can be done about it in the slot. */
defineProps<{ result: ResultLine }>()
const { t, date, day } = useFormat()
</script>

<template>
  <li data-testid="result-line">
    <h3>{{ result.title }}</h3>
    <p class="small quiet">
      {{ [date(result.day), result.nodeName, ...result.people.map(nameOf)].join(' · ') }}
    </p>
    <p class="small">
      <span class="tag" :class="{ pine: result.state === 'confirmed' }">{{
        t(`work.states.${result.state}`, { day: day(result.dueAt - 1), name: result.decidedBy })
      }}</span>
      {{ result.reason }}
    </p>
    <div class="row">
      <slot />
      <a v-if="result.link" class="link" :href="result.link" target="_blank" rel="noopener noreferrer"
        >{{ t('work.open') }}<span class="sr-only">{{ result.title }}</span></a
      >
    </div>
  </li>
</template>

<style scoped>
.row {
  margin-top: 4px;
}
</style>
