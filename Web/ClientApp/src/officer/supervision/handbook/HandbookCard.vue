<script setup lang="ts">
import { computed } from 'vue'
import { link } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'
import Gaps from './Gaps.vue'

/** The year's handbook beside a record. It shows nothing to somebody who may not have it, nor above the branches. */
const props = defineProps<{ node: string; year: number }>()
const SHOWN = 3
const { t, count } = useFormat()
const asked = computed(() => ({ id: props.node, from: `${props.year}-01-01`, to: `${props.year}-12-31` }))
const { data } = useGet('/api/nodes/{id}/handbook', () => asked.value)
</script>

<template>
  <section v-if="data && data.branches === undefined" class="stack" data-testid="handbook-card">
    <h2>{{ t('handbook.ofYear', { year }) }}</h2>
    <p class="small quiet">
      {{ t('handbook.holds', { n: count(data.records), backfilled: count(data.backfilled) }) }}
    </p>
    <Gaps class="small" :view="data" :most="SHOWN" />
    <p v-if="data.gaps.length > SHOWN">
      <RouterLink class="link small" :to="`/org/handbook?node=${node}&from=${asked.from}&to=${asked.to}`">{{
        t('handbook.all', { n: count(data.gaps.length) })
      }}</RouterLink>
    </p>
    <a class="button" :href="link('/api/nodes/{id}/handbook.docx', asked)" download>{{
      t('handbook.download')
    }}</a>
  </section>
</template>

<style scoped>
section {
  padding-top: 16px;
  border-top: 1px solid var(--edge);
}
h2 {
  font-size: 1.1875rem;
}
</style>
