<script setup lang="ts">
/** The four pages behind one tile. */
defineProps<{ at: 'assessment' | 'audits' | 'tasks' | 'files' }>()
const TABS = ['assessment', 'audits', 'tasks', 'files'] as const
</script>

<template>
  <nav class="row" :aria-label="$t('assessment.tabs.title')">
    <RouterLink
      v-for="tab in TABS"
      :key="tab"
      class="button slim"
      :class="{ bare: tab !== at }"
      :aria-current="tab === at ? 'page' : undefined"
      :to="`/org/${tab}`"
      :data-testid="`tab-${tab}`"
      >{{ $t(`assessment.tabs.${tab}`) }}</RouterLink
    >
  </nav>
</template>

<style scoped>
nav {
  flex-wrap: wrap;
  gap: 4px;
}
</style>
