<script setup lang="ts">
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useNotice } from '@/shared/live/useNotice'
import { useGet } from '@/shared/reading/useGet'
import OwnApplication from './OwnApplication.vue'

/** A member's own applications, and the selections in which they examine. */
const { data, refusal, load } = useGet('/api/me/selections')
useNotice(['contact'], load)
const hasEntered = (id: string) => data.value?.applications.some((it) => it.post.id === id)
defineExpose({ load, hasEntered })
</script>

<template>
  <RefusalNote :refusal="refusal" />
  <p v-for="it in data?.examining" :key="it.id" class="card">
    <RouterLink class="link" :to="`/org/selections/${it.id}`" data-testid="examining">{{
      $t('selections.examining', { title: it.title })
    }}</RouterLink>
  </p>
  <OwnApplication v-for="it in data?.applications" :key="it.id" :application="it" @done="load" />
</template>
