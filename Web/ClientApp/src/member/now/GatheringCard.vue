<script setup lang="ts">
import { computed } from 'vue'
import type { Brief } from '@/shared/api/wire'
import MuteButton from '@/shared/components/MuteButton.vue'
import Seats from '@/shared/components/Seats.vue'
import type { Hall } from '@/shared/components/seats'
import { useFormat } from '@/shared/format/useFormat'

/** A gathering as a hall: when it is, its seats, what it is about, and below that what the member can do. */
const props = defineProps<{ brief: Brief; hall?: Hall }>()
const { t, term, count } = useFormat()
const line = computed(() => {
  const { type, trial, nodeName } = props.brief
  const words = {
    type: term('type', trial ? 'trial' : type),
    node: nodeName,
    n: count(props.hall?.expected ?? 0),
  }
  return t(props.hall ? 'now.lineExpected' : 'now.line', words)
})
</script>

<template>
  <article class="card main" :data-gathering="brief.id">
    <p class="when small"><slot name="when" /></p>
    <Seats v-if="hall" v-bind="hall" />
    <div>
      <h2>{{ brief.topic }}</h2>
      <p class="quiet small">{{ line }}</p>
      <p v-if="brief.trial" class="small" data-testid="now-trial">{{ t('now.trial') }}</p>
      <p v-if="brief.mine?.presence === 'excused'" class="quiet small">{{ t('now.saidExcused') }}</p>
      <p v-else-if="hall?.you" class="quiet small">{{ t(`now.you-${hall.you}`) }}</p>
    </div>
    <slot />
    <!-- The own branch is always heard. -->
    <MuteButton v-if="/^[vl]-/.test(brief.node)" :place="brief.id" />
  </article>
</template>

<style scoped>
.card {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 12px;
}
.when {
  max-width: none;
  display: flex;
  align-items: center;
  gap: 4px 12px;
}
.when > :first-child {
  flex: 1;
}
.seats {
  width: 100%;
  max-width: 34rem;
  margin: 0 auto;
}
h2 {
  font-size: 1.375rem;
}
</style>
