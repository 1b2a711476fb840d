<script setup lang="ts">
import Icon from '@/shared/components/Icon.vue'
import type { BarEntry } from './bar'

/** A place with its sign and what waits there. */
defineProps<{ entry: BarEntry; testid: string }>()
const ICONS = {
  now: 'today',
  meetings: 'hall',
  study: 'book',
  branch: 'people',
  me: 'me',
  participation: 'grid',
  desk: 'inbox',
  members: 'list',
  dues: 'card',
  records: 'ledger',
  figures: 'ledger',
  below: 'tree',
  settings: 'sliders',
} as const
</script>

<template>
  <RouterLink :to="entry.to" :data-testid="testid">
    <Icon :name="ICONS[entry.key]" /><span>{{ $t(`nav.${entry.key}`) }}</span>
    <b v-if="entry.count" :data-testid="`${testid}-count`">
      <span aria-hidden="true">{{ entry.count > 99 ? '99+' : entry.count }}</span>
      <span class="sr-only">{{ $t(entry.says!, { n: entry.count }) }}</span>
    </b>
  </RouterLink>
</template>

<style scoped>
a {
  position: relative;
  flex: 1 1 0;
  overflow-wrap: normal;
  display: grid;
  justify-items: center;
  align-content: center;
  min-height: 60px;
  color: var(--ink-2);
  text-align: center;
  text-decoration: none;
  font-size: 0.8125rem;
  line-height: 1.3;
  outline-offset: -4px;
}
a[aria-current] {
  color: var(--ink);
  font-weight: 600;
}
b {
  position: absolute;
  inset: 4px auto auto calc(50% + 8px);
  min-width: 18px;
  padding: 0 5px;
  border-radius: 9px;
  background: var(--ink);
  color: var(--paper);
  font-size: 0.75rem;
  line-height: 18px;
}
</style>
