<script setup lang="ts">
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'

/** A studio and what it has published. */
const props = defineProps<{ id: string }>()
const { t, day } = useFormat()
const { data: page, refusal, load } = useGet('/api/study/studios/{id}', () => ({ id: props.id }))
</script>

<template>
  <div class="page narrow stack">
    <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!page" :rows="5" />
    <template v-else>
      <header>
        <h1>{{ page.studio.name }}</h1>
        <p class="quiet">{{ page.studio.nodeName }}</p>
      </header>
      <p v-if="page.studio.about">{{ page.studio.about }}</p>
      <StateBlock v-if="!page.items.length" :text="t('study.noStudioItems')" />
      <ul v-else class="card list">
        <li v-for="it in page.items" :key="it.id">
          <RouterLink class="link" :to="`/study/${it.id}`">{{ it.title || it.lead }}</RouterLink>
          <p class="small quiet">{{ t(`study.columns.${it.column}`) }} · {{ day(it.at) }}</p>
        </li>
      </ul>
    </template>
  </div>
</template>
