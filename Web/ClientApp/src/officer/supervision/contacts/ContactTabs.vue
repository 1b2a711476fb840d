<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from '@/shared/i18n'
import Tabs from '@/shared/pages/Tabs.vue'
import { useSession } from '@/shared/stores/session'

const session = useSession()
const { t } = useI18n()
const TABS = ['contracts', 'attestations', 'selections']
const tabs = computed(() =>
  TABS.map((tab) => ({ path: `/org/${tab}`, label: t(`contacts.${tab}.tab`), testid: `tab-${tab}` })),
)
</script>

<template>
  <Tabs v-if="session.governs" look="buttons" :label="t('contacts.title')" :tabs="tabs" />
</template>
