<script setup lang="ts">
import { useRoute, type LocationQueryRaw } from 'vue-router'

interface Tab {
  path: string
  label: string
  testid: string
}

/** Links between pages that belong together. */
const props = defineProps<{
  label: string
  tabs: Tab[]
  /** How the current tab stands out. With `buttons` it is filled and the others are outlined. */
  look: 'filled' | 'outlined' | 'underlined' | 'buttons'
  /** The path of the current tab, for a page that lies below it. */
  current?: string
  query?: LocationQueryRaw
}>()
const route = useRoute()
const isCurrent = (tab: Tab) => tab.path === (props.current ?? route.matched.at(-1)?.path)

function classesOf(tab: Tab) {
  if (props.look === 'underlined') return []
  return ['button slim', { bare: props.look !== 'buttons' && !isCurrent(tab) }]
}
</script>

<template>
  <nav class="row" :class="look" :aria-label="label">
    <RouterLink
      v-for="tab in tabs"
      :key="tab.path"
      :class="classesOf(tab)"
      :to="{ path: tab.path, query }"
      :aria-current="isCurrent(tab) ? 'page' : undefined"
      :data-testid="tab.testid"
      >{{ tab.label }}</RouterLink
    >
  </nav>
</template>

<style scoped>
.filled,
.outlined {
  gap: 4px;
}
.filled a {
  padding-inline: 12px;
}
.filled a[aria-current] {
  border-color: var(--ink);
  background: var(--ink);
  color: var(--paper);
}
.buttons a[aria-current] {
  background: var(--ink);
  color: var(--surface);
}
.underlined {
  gap: 0 16px;
  border-bottom: 1px solid var(--line);
}
.underlined a {
  display: grid;
  place-content: center;
  min-width: 2.75rem;
  min-height: 2.75rem;
  color: var(--ink-2);
  text-decoration: none;
}
.underlined a[aria-current] {
  color: var(--ink);
  font-weight: 600;
  box-shadow: inset 0 -2px var(--ink);
}
</style>
