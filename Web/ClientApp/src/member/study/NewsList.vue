<script setup lang="ts">
import type { BulletinLine, StudyBrief } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** Short news of the organisations that the member reads. */
defineProps<{ items: StudyBrief[]; bulletins?: BulletinLine[] }>()
const { t, day } = useFormat()
</script>

<template>
  <section v-if="items.length || bulletins?.length" class="stack" data-testid="study-news">
    <h2>{{ t('study.columns.news') }}</h2>
    <ul class="list">
      <li v-for="it in bulletins" :key="it.id" data-testid="bulletin-line">
        <RouterLink class="link" :to="`/bulletins/${it.id}`">{{ it.title }}</RouterLink>
        <p class="small quiet">{{ it.nodeName }} · {{ day(it.at!) }}</p>
      </li>
      <li v-for="it in items" :key="it.id">
        <p>{{ it.lead }}</p>
        <p class="small quiet">{{ it.nodeName }} · {{ day(it.at) }}</p>
      </li>
    </ul>
  </section>
</template>
