<script setup lang="ts">
import type { Lesson } from '@/shared/api/schema'
import Icon from '@/shared/components/Icon.vue'
import { useFormat } from '@/shared/format/useFormat'
import { lengthOf, lessonPath } from './lesson'

/** `own` shows what has become of each lesson instead of its branch. */
defineProps<{ lessons: Lesson[]; own?: boolean }>()
const { t, dayOnly } = useFormat()
const stateOf = (it: Lesson) => (it.withdrawnAt ? 'withdrawn' : it.releasedAt ? 'released' : 'branchOnly')
</script>

<template>
  <ul class="list">
    <li v-for="it in lessons" :key="it.id">
      <RouterLink :to="lessonPath(it.id)" data-testid="lesson-row">
        <span class="length tiny"
          ><Icon :name="it.video ? 'screen' : 'mic'" />{{ lengthOf(it.seconds) }}</span
        >
        <span class="about">
          <b>{{ it.title }}</b>
          <span class="small quiet">{{
            it.textAuthor ? t('lessons.credits', { author: it.textAuthor, speaker: it.speaker }) : it.speaker
          }}</span>
          <span class="tiny quiet"
            >{{ own ? t(`lessons.${stateOf(it)}`) : it.nodeName }} · {{ dayOnly(it.at) }}</span
          >
        </span>
      </RouterLink>
    </li>
  </ul>
</template>

<style scoped>
a {
  display: flex;
  align-items: center;
  gap: 12px;
  text-decoration: none;
}
a:hover b {
  text-decoration: underline;
}
.length {
  display: grid;
  flex: none;
  justify-items: center;
  width: 3.5rem;
  padding: 8px 0;
  border-radius: var(--r-s);
  background: var(--sunken);
}
.about {
  display: grid;
}
</style>
