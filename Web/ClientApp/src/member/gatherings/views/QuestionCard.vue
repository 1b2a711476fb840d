<script setup lang="ts">
import type { MessageActions } from '@/member/gatherings/room/messageActions'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import type { Question } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'
import LikeButton from './LikeButton.vue'

defineProps<{ room: RoomView; on: MessageActions; question: Question }>()
const { t, count } = useFormat()
</script>

<template>
  <article data-why="question" data-testid="view-card">
    <p class="tiny quiet">
      {{ t('room.question.title')
      }}<template v-if="question.votes"> · {{ t('views.alsoAsk', { n: count(question.votes) }) }}</template>
    </p>
    <p>{{ question.text }}</p>
    <p v-if="question.answered" class="answer small">
      {{
        t('views.answer', { name: question.answeredBy, text: question.answer || t('room.question.answered') })
      }}
    </p>
    <p v-else>
      <LikeButton
        :room="room"
        :on="on"
        :seq="question.s"
        :likes="question.votes"
        :label="t('room.question.vote')"
      />
    </p>
  </article>
</template>

<style scoped>
.answer {
  margin: 4px 0 8px;
  padding: 8px 10px;
  border-radius: var(--r-s);
  background: var(--pine-soft);
  color: var(--pine);
  white-space: pre-wrap;
}
</style>
