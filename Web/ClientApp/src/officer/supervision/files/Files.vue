<script setup lang="ts">
import { paged } from '@/officer/supervision/assessment/pages'
import { get } from '@/shared/api/http'
import ListPage from '@/shared/pages/ListPage.vue'
import { usePaged } from '@/shared/reading/usePaged'
import { nameOf } from '@/shared/pages/people'
import TermLine from './TermLine.vue'

/** The reader's own file, and those of the secretaries and instructors under them. */
const list = usePaged(async (name, from) =>
  paged(await get('/api/secretary-files', { name, from: Number(from ?? 0) }), from),
)
</script>

<template>
  <ListPage
    :lead="$t('files.lead')"
    :list="list"
    :empty="$t('files.none')"
    :search="$t('files.find')"
    :more="$t('act.more')"
  >
    <template #default="{ items }">
      <ul class="card list">
        <li v-for="it in items" :key="`${it.member}${it.node}${it.since}`">
          <RouterLink class="link" :to="`/org/files/${it.member}`" data-testid="file">{{
            nameOf(it)
          }}</RouterLink>
          <TermLine :held="it" class="small quiet" />
        </li>
      </ul>
    </template>
  </ListPage>
</template>
