<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/shared/format/useFormat'
import Tabs from '@/shared/pages/Tabs.vue'
import { useSession } from '@/shared/stores/session'
import { useNode } from './useRecords'

/** The way between the records of one organisation, and to those of the reader's other posts. */
const { t } = useFormat()
const session = useSession()
const node = useNode()
const posts = computed(() => new Map(session.offices.map((it) => [it.node, it.nodeName])))
const TABS = ['ledger', 'forms', 'bulletins', 'results', 'figures']
const tabs = computed(() =>
  TABS.map((tab) => ({ path: `/org/${tab}`, label: t(`records.tabs.${tab}`), testid: `records-${tab}` })),
)
</script>

<template>
  <Tabs look="underlined" :label="t('records.title')" :tabs="tabs" :query="{ node }" />
  <label v-if="posts.size > 1 && posts.has(node)" class="field">
    <span>{{ t('records.node') }}</span>
    <select v-model="node" class="input">
      <option v-for="[id, name] in posts" :key="id" :value="id">{{ name }}</option>
    </select>
  </label>
</template>
