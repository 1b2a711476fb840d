<script setup lang="ts">
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNow } from '@/shared/live/clock'
import { useStudy } from '@/shared/stores/study'
import { isReminding } from './columns'
import Feature from './Feature.vue'

/** What there is to read today: one good piece. */
defineProps<{ primary?: boolean; undated?: boolean }>()
const { t, day, clock } = useFormat()
const now = useNow()
const study = useStudy()
</script>

<template>
  <StateBlock v-if="study.refusal" class="card" :refusal="study.refusal" retry @retry="study.load" />
  <Loading v-else-if="!study.week" :rows="4" />
  <template v-else>
    <p v-if="study.keptAt && !undated" class="small quiet">
      {{ t('study.kept', { t: `${day(study.keptAt)} ${clock(study.keptAt)}` }) }}
    </p>
    <p v-for="it in study.week.corrected" :key="it.id" class="card spread" data-testid="study-was-corrected">
      <span>{{ t('study.wasCorrected', { title: it.title }) }}</span>
      <RouterLink class="button soft slim" :to="`/study/${it.id}`">{{ t('study.look') }}</RouterLink>
    </p>
    <p v-if="isReminding(study.week, now)" class="note" role="status" data-testid="study-reminder">
      {{ t('study.reminder', { t: clock(study.week.remindAt!) }) }}
    </p>
    <Feature
      v-if="study.week.pick"
      class="card main"
      :item="study.week.pick"
      :label="t('study.pick')"
      :primary="primary"
    />
  </template>
</template>

<style scoped>
.main :deep(h2) {
  font-size: 1.1875rem;
}
.main :deep(h2 + p) {
  display: -webkit-box;
  -webkit-line-clamp: 1;
  -webkit-box-orient: vertical;
  overflow: hidden;
}
</style>
