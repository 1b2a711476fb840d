<script setup lang="ts">
import { watch } from 'vue'
import type { EarningOption } from '@/shared/api/schema'
import Icon from '@/shared/components/Icon.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useEvent } from '@/shared/live/useEvent'
import Pending from '@/shared/pages/Pending.vue'
import { useGet } from '@/shared/reading/useGet'
import { usePoints } from '@/shared/stores/points'

/** What can still be earned today. Each line leads to where it is earned. */
const { t, say } = useFormat()
const points = usePoints()
const { data, refusal, load } = useGet('/api/points/today')
watch(
  () => points.seen,
  () => void load(),
)
useEvent('news', () => void load())
useEvent('study', () => void load())

function pathOf({ rule, target }: EarningOption): string {
  if (rule === 'quiz') return '/study/quiz'
  if (rule === 'caught-up') return `/minutes/${target}`
  if (target?.startsWith('s-')) return `/study/${target}`
  // A meeting's invitation and not its room, which would take a seat.
  return rule === 'listening' ? `/study/lessons/${target}` : `/meeting/${target}`
}
</script>

<template>
  <Pending v-if="!data" :refusal="refusal" @retry="load" />
  <section v-else class="card stack" data-testid="points-left">
    <h2>{{ data.left ? t('points.left', { n: data.left }) : t('points.noneLeft') }}</h2>
    <ul class="list">
      <li v-for="it in data.ways" :key="`${it.rule}/${it.target}`">
        <RouterLink class="spread" :to="pathOf(it)" :data-rule="it.rule" data-testid="points-way">
          <span class="what">{{ say(it) }}<span class="small quiet">{{ it.title }}</span></span>
          <b class="small figure">{{
            t(it.left > it.each ? 'points.upTo' : 'points.earned', { n: it.left })
          }}</b>
          <Icon name="chevron" />
        </RouterLink>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.list > li {
  padding: 0;
}
a {
  gap: 4px;
  min-height: 3rem;
  padding-block: 6px;
  line-height: 1.4;
  text-decoration: none;
}
.what {
  flex: 1;
  min-width: 0;
}
.what span {
  display: block;
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
</style>
