<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from '@/shared/i18n'
import Tabs from '@/shared/pages/Tabs.vue'

/** The four pages behind one tile. */
defineProps<{ at: 'assessment' | 'audits' | 'tasks' | 'files' }>()
const TABS = ['assessment', 'audits', 'tasks', 'files'] as const
const { t } = useI18n()
const tabs = computed(() =>
  TABS.map((tab) => ({ path: `/org/${tab}`, label: t(`assessment.tabs.${tab}`), testid: `tab-${tab}` })),
)
</script>

<template>
  <Tabs look="outlined" :label="t('assessment.tabs.title')" :tabs="tabs" :current="`/org/${at}`" />
</template>
