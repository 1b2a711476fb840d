<script setup lang="ts">
import type { OwnArticle } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

defineProps<{ items: OwnArticle[] }>()
const { t, day } = useFormat()
const stateOf = (it: OwnArticle) =>
  it.version
    ? t('study.article.released')
    : it.stage === 'refused'
      ? t('study.article.refused', { why: it.answer })
      : t('study.article.waits', { day: day(it.dueAt - 1) })
</script>

<template>
  <li v-for="it in items" :key="it.id">
    <RouterLink v-if="it.version" class="link" :to="`/study/${it.id}`">{{ it.title }}</RouterLink>
    <b v-else>{{ it.title }}</b>
    <p class="small quiet">{{ it.nodeName }} · {{ stateOf(it) }}</p>
  </li>
</template>
