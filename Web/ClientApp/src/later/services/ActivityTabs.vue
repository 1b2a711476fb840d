<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/shared/format/useFormat'
import Tabs from '@/shared/pages/Tabs.vue'
import { routes } from '@/later'

/** 活动 · 场地 · 项目: the pages that name a `tab` in their route. */
const { say } = useFormat()
const pages = routes
  .flatMap(({ path, meta }) => (meta?.tab ? { ...meta.tab, path } : []))
  .sort((a, b) => a.order - b.order)
const tabs = computed(() =>
  pages.map((page) => ({ path: page.path, label: say(page), testid: `tab-${page.path.split('/').at(-1)}` })),
)
</script>

<template>
  <Tabs look="filled" :label="$t('act.more')" :tabs="tabs" />
</template>
