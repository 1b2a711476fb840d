<script setup lang="ts">
import { useFormat } from '@/shared/format/useFormat'
import { routes } from '.'

/** 活动 · 场地 · 项目: the pages that name a `tab` in their route. */
const { say } = useFormat()
const tabs = routes
  .flatMap(({ path, meta }) => (meta?.tab ? { ...meta.tab, path } : []))
  .sort((a, b) => a.order - b.order)
</script>

<template>
  <nav class="row" :aria-label="$t('act.more')">
    <RouterLink
      v-for="tab in tabs"
      :key="tab.path"
      v-slot="{ href, navigate, isExactActive }"
      :to="tab.path"
      custom
    >
      <a
        class="button slim"
        :class="{ bare: !isExactActive }"
        :href="href"
        :aria-current="isExactActive ? 'page' : undefined"
        :data-testid="`tab-${tab.path.split('/').at(-1)}`"
        @click="navigate"
        >{{ say(tab) }}</a
      >
    </RouterLink>
  </nav>
</template>

<style scoped>
nav {
  gap: 4px;
}
a.slim {
  padding-inline: 12px;
}
a.slim[aria-current] {
  border-color: var(--ink);
  background: var(--ink);
  color: var(--paper);
}
</style>
