<script setup lang="ts">
import { ref, useId } from 'vue'
import { LIMITS, type Question } from '@/shared/api/wire'
import FormSheet from '@/shared/components/FormSheet.vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import TooLong from '@/shared/components/TooLong.vue'

/** Marks a question answered; what was answered may be written down. */
const props = defineProps<{ room: RoomView; question: Question }>()
const emit = defineEmits<{ close: [] }>()
const field = useId()
const text = ref('')

async function submit() {
  await props.room.run('AnswerQuestion', props.question.s, text.value.trim())
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="$t('room.question.markAnswered')"
    :confirm="$t('room.question.markAnswered')"
    testid="answer-confirm"
    foot="wide"
    :draft="`${question.s}`"
    :run="submit"
    @close="emit('close')"
  >
    <p class="quiet">{{ question.text }}</p>
    <div class="field">
      <label :for="field">{{ $t('room.question.answerText') }}</label>
      <textarea :id="field" v-model="text" class="input" rows="2" data-testid="answer-text" />
      <TooLong :text="text" :most="LIMITS.answer" />
    </div>
  </FormSheet>
</template>
