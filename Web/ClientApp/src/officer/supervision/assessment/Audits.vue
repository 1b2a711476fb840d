<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/shared/api/http'
import ListPage from '@/shared/pages/ListPage.vue'
import { usePaged } from '@/shared/reading/usePaged'
import AuditLine from './AuditLine.vue'
import { paged, useReload } from './pages'

/** The audits at the officer's posts and those that they conduct, or all at and below one organisation. */
const route = useRoute()
const node = computed(() => route.query.node as string | undefined)
const list = usePaged(
  async (_, from) =>
    paged(await get('/api/branch-audits', { node: node.value, from: Number(from ?? 0) }), from),
  { key: () => node.value },
)
useReload(list.load)
</script>

<template>
  <ListPage
    :lead="$t('assessment.audit.lead')"
    :list="list"
    :empty="$t('assessment.audit.none')"
    :more="$t('act.more')"
  >
    <template #default="{ items }">
      <ul class="card list">
        <AuditLine v-for="it in items" :key="it.id" :audit="it" />
      </ul>
    </template>
  </ListPage>
</template>
