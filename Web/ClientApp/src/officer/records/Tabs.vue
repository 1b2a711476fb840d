<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/shared/format/useFormat'
import { useSession } from '@/shared/stores/session'
import { useNode } from './useRecords'

/** The way between the records of one organisation, and to those of the reader's other posts. */
const { t } = useFormat()
const session = useSession()
const node = useNode()
const posts = computed(() => new Map(session.offices.map((it) => [it.node, it.nodeName])))
</script>

<template>
  <nav class="row" :aria-label="t('records.title')">
    <RouterLink
      v-for="it in ['ledger', 'forms', 'bulletins', 'results', 'figures']"
      :key="it"
      :to="{ path: `/org/${it}`, query: { node } }"
      :data-testid="`records-${it}`"
      >{{ t(`records.tabs.${it}`) }}</RouterLink
    >
  </nav>
  <label v-if="posts.size > 1 && posts.has(node)" class="field">
    <span>{{ t('records.node') }}</span>
    <select v-model="node" class="input">
      <option v-for="[id, name] in posts" :key="id" :value="id">{{ name }}</option>
    </select>
  </label>
</template>

<style scoped>
nav {
  flex-wrap: wrap;
  gap: 0 16px;
  border-bottom: 1px solid var(--line);
}
a {
  display: grid;
  place-content: center;
  min-width: 2.75rem;
  min-height: 2.75rem;
  color: var(--ink-2);
  text-decoration: none;
}
a[aria-current] {
  color: var(--ink);
  font-weight: 600;
  box-shadow: inset 0 -2px var(--ink);
}
</style>
