<script setup lang="ts">
import type { LessonCall } from '@/shared/api/schema'
import Bar from '@/shared/components/Bar.vue'
import { useFormat } from '@/shared/format/useFormat'

/** A call for lessons: how many have answered, never who. */
defineProps<{ call: LessonCall }>()
const { t, count, dayOnly } = useFormat()
</script>

<template>
  <section class="card main stack" data-testid="lesson-call">
    <div>
      <p class="tiny quiet">
        {{ t('lessons.calledBy', { name: call.nodeName, day: dayOnly(Date.parse(call.lastDay)) }) }}
      </p>
      <h2>{{ call.topic }}</h2>
    </div>
    <Bar :share="call.recorded / (call.people || 1)" />
    <div class="spread">
      <p class="small">{{ t('lessons.recorded', { all: count(call.people), n: count(call.recorded) }) }}</p>
      <slot />
    </div>
  </section>
</template>
