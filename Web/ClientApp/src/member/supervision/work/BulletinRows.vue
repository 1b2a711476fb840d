<script setup lang="ts">
import type { BulletinLine } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

defineProps<{ items: BulletinLine[] }>()
const { t, date } = useFormat()
</script>

<template>
  <ul class="list">
    <li v-for="it in items" :key="it.id" data-testid="bulletin-line">
      <RouterLink class="link" :to="`/bulletins/${it.id}`">{{ it.title }}</RouterLink>
      <p class="small quiet">{{ it.nodeName }} · {{ it.at ? date(it.at) : t('work.draft') }}</p>
    </li>
  </ul>
</template>
