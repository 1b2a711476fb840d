<script setup lang="ts">
import { link } from '@/shared/api/http'
import type { ProjectEntry } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

const props = defineProps<{ id: string; entries: ProjectEntry[] }>()
const { t, dayClock } = useFormat()
const address = (picture: string) => link('/api/projects/{id}/pictures/{picture}', { id: props.id, picture })
</script>

<template>
  <ul class="card list">
    <li v-for="it in entries" :key="it.seq" class="stack" data-testid="project-entry">
      <p class="small quiet">
        {{ dayClock(it.at) }} · {{ t(`projects.entries.${it.kind}`, { name: it.unitName }) }}
      </p>
      <p v-if="it.text" class="text">{{ it.text }}</p>
      <p v-if="it.pictures.length" class="row">
        <a
          v-for="(picture, nth) in it.pictures"
          :key="picture"
          :href="address(picture)"
          target="_blank"
          rel="noopener"
          ><img
            :src="address(picture)"
            :alt="t('projects.picture', { n: nth + 1 })"
            loading="lazy"
            width="96"
            height="96"
        /></a>
      </p>
    </li>
  </ul>
</template>

<style scoped>
.text {
  white-space: pre-line;
}
img {
  display: block;
  border-radius: var(--r-s);
  object-fit: cover;
}
</style>
