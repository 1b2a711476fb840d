<script setup lang="ts">
import { computed } from 'vue'
import type { PointRule } from '@/shared/api/wire'
import Bar from '@/shared/components/Bar.vue'
import { useFormat } from '@/shared/format/useFormat'

const props = defineProps<{ rule: PointRule }>()
const { t, say } = useFormat()
/** Messages of one gathering that earn. The hub tells only what a day may give. */
const MAX_SPOKE = 3
const MAX_LESSON_WEEK = 5
const limit = computed(() => {
  const { rule, cap, today } = props.rule
  if (rule === 'spoke') return t('points.perGathering', { n: MAX_SPOKE })
  if (rule === 'lesson') return t('points.perWeek', { n: MAX_LESSON_WEEK })
  if (cap == null) return t('points.noCap')
  return cap > today ? t('points.capLeft', { n: cap - today }) : t('points.capDone')
})
</script>

<template>
  <li data-testid="points-rule" :data-rule="rule.rule">
    <p class="spread">
      <span>{{ say(rule) }}</span>
      <span class="small quiet limit">{{ limit }}</span>
    </p>
    <p v-if="rule.cap" class="line">
      <Bar :share="rule.today / rule.cap" />
      <span class="small figure">{{ t('points.of', { today: rule.today, cap: rule.cap }) }}</span>
    </p>
  </li>
</template>

<style scoped>
.limit {
  flex: none;
  max-width: 50%;
}
.line {
  max-width: none;
  display: flex;
  align-items: center;
  gap: 12px;
}
.line > :first-child {
  flex: 1;
}
</style>
