<script setup lang="ts">
import type { MeetingReplies } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { nameOf } from '@/shared/pages/people'

/** The answers so far. People who have not answered are not listed. */
defineProps<{ replies: MeetingReplies }>()
const { t, count } = useFormat()
</script>

<template>
  <section class="card stack" data-testid="meeting-replies">
    <h2>{{ t('plans.replies.title') }}</h2>
    <p role="status">
      {{ t('plans.replies.count', { coming: count(replies.coming), excused: count(replies.excused) }) }}
    </p>
    <ul class="list">
      <li v-for="(it, index) in replies.names" :key="index" class="spread">
        <span>{{ nameOf(it) }} <span class="small quiet">{{ it.reason }}</span></span>
        <span class="tag" :class="{ pine: !it.reason }">{{
          t(it.reason ? 'now.excused' : 'plans.replies.coming')
        }}</span>
      </li>
    </ul>
  </section>
</template>
