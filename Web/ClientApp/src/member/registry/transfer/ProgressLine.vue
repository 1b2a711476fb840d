<script setup lang="ts">
import { computed } from 'vue'
import type { Transfer, TransferStep } from './api'
import { useFormat } from '@/shared/format/useFormat'
import { isClosed, stagesOf } from './stages'

/** The stages from top to bottom with what has been done and when, and who has it now. */
const props = defineProps<{ item: Transfer; steps: readonly TransferStep[] }>()
const { t, dayClock, day } = useFormat()
const stages = computed(() => stagesOf(props.item, props.steps))
const next = computed(() => (isClosed(props.item.state) ? -1 : stages.value.findIndex((it) => !it.done)))
</script>

<template>
  <ol class="line" :aria-label="t('transfer.progress')" data-testid="transfer-progress">
    <li
      v-for="(it, index) in stages"
      :key="it.state"
      :class="{ done: it.done, now: index === next }"
      :aria-current="index === next ? 'step' : undefined"
    >
      <span class="dot" aria-hidden="true" />
      <span>
        <b>{{ t(`transfer.stage.${item.kind}.${it.state}`) }}</b>
        <span v-if="it.done && it.at" class="small quiet when"> {{ dayClock(it.at) }}</span>
        <span v-if="index === next && item.deskName" class="small who" :class="{ late: item.overdue }">
          {{
            t(item.overdue ? 'transfer.lateSince' : 'transfer.until', {
              name: item.deskName,
              t: item.deadline ? day(item.deadline - 1) : '',
            })
          }}
          <template v-if="item.aboveName">
            · {{ t('transfer.escalated', { name: item.aboveName }) }}</template
          >
        </span>
        <span v-else-if="index === next && item.turn === 'hub'" class="small who">{{
          t('transfer.filing')
        }}</span>
      </span>
    </li>
  </ol>
</template>

<style scoped>
.line {
  display: grid;
}
li {
  position: relative;
  display: grid;
  grid-template-columns: 24px minmax(0, 1fr);
  gap: 10px;
  padding-bottom: 14px;
  color: var(--ink-2);
}
li:last-child {
  padding-bottom: 0;
}
li:not(:last-child)::before {
  content: '';
  position: absolute;
  left: 11px;
  top: 20px;
  bottom: -4px;
  width: 2px;
  background: var(--line);
}
.dot {
  width: 14px;
  height: 14px;
  margin: 5px;
  border: 2px solid var(--edge);
  border-radius: 50%;
  background: var(--surface);
  z-index: 1;
}
.done,
.now {
  color: var(--ink);
}
.done .dot {
  border-color: var(--pine);
  background: var(--pine);
}
.done:not(:last-child)::before {
  background: var(--pine);
}
.now .dot {
  border-color: var(--ink);
  box-shadow: 0 0 0 4px var(--sunken);
}
.who {
  display: block;
}
.when {
  margin-left: 8px;
  white-space: nowrap;
}
.late {
  color: var(--ochre);
  font-weight: 600;
}
b {
  font-weight: 600;
}
</style>
