<script setup lang="ts">
import { get } from '@/shared/api/http'
import type { CaseKind } from '@/shared/api/schema'
import { useNotice } from '@/shared/live/useNotice'
import ListPage from '@/shared/pages/ListPage.vue'
import { usePaged } from '@/shared/reading/usePaged'
import { casePath } from './api'
import CaseRow from './CaseRow.vue'
import { withKinds } from './kinds'

/** The page of one kind: what it is for, the way to a new case in the slot, and the reader's own. */
const props = defineProps<{ kind: CaseKind; lead: string; empty: string }>()
const list = usePaged(
  async () => ({
    items: (await withKinds(get('/api/me/cases'))).items.filter((it) => it.kind === props.kind),
  }),
  { key: () => props.kind },
)
useNotice(['case'], list.load)
</script>

<template>
  <ListPage :lead="lead" :list="list" :empty="empty">
    <template #filters><slot /></template>
    <template #default="{ items }">
      <ul class="list card">
        <CaseRow v-for="it in items" :key="it.id" :summary="it" :to="casePath(it.id)" />
      </ul>
    </template>
  </ListPage>
</template>
