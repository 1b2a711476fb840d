<script setup lang="ts">
import { computed, type Component } from 'vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { usePrefs } from '@/shared/stores/prefs'
import { useSession } from '@/shared/stores/session'

const GUIDES = import.meta.glob<Component>('./{member,lecture,secretary}*.md', {
  base: '../../../../../../docs/guide',
  eager: true,
  import: 'default',
})

const props = defineProps<{ name: string }>()
const prefs = usePrefs()
const { has } = useSession()
const guide = computed(() => GUIDES[`./${props.name}${prefs.locale === 'en' ? '' : '.zh-CN'}.md`])
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <component :is="guide" :has="has" class="card stack guide" data-testid="guide" />
  </div>
</template>

<style scoped>
.guide :deep(*) {
  max-width: 40em;
}
.guide :deep(* + h2) {
  padding-top: 16px;
}
.guide :deep(ul),
.guide :deep(ol) {
  display: grid;
  gap: 8px;
  padding-left: 1.5em;
  list-style: disc;
}
.guide :deep(ol) {
  list-style: decimal;
}
.guide :deep(table) {
  width: 100%;
  border-collapse: collapse;
}
.guide :deep(th),
.guide :deep(td) {
  min-width: 4.5em;
  padding: 8px 8px 8px 0;
  border-bottom: 1px solid var(--line);
  text-align: left;
  vertical-align: baseline;
}
</style>
