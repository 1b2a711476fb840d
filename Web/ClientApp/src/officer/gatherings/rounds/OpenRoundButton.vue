<script setup lang="ts">
import { ref } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { MAX_LENGTH, MAX_MINUTES } from '@/member/gatherings/rounds/limits'
import { useFormat } from '@/shared/format/useFormat'
import ActButton from '@/shared/pages/ActButton.vue'
import TextField from '@/shared/pages/TextField.vue'

const props = defineProps<{ room: RoomView; label: string }>()
const { t } = useFormat()
const question = ref('')
const minutes = ref(5)

async function open(): Promise<void> {
  await props.room.run('OpenRound', question.value, minutes.value)
  question.value = ''
}
</script>

<template>
  <ActButton
    :label="label"
    :title="t('rounds.desk.open')"
    :confirm="t('rounds.desk.start')"
    testid="round-open"
    draft
    :run="open"
  >
    <TextField
      v-model="question"
      :label="t('rounds.desk.question')"
      :hint="t('rounds.desk.example')"
      :most="MAX_LENGTH.question"
      testid="round-question"
    />
    <label class="field">
      <span>{{ t('rounds.desk.minutes') }}</span>
      <input
        v-model.number="minutes"
        class="input"
        type="number"
        min="1"
        :max="MAX_MINUTES"
        required
        data-testid="round-minutes"
      />
      <small class="small quiet">{{ t('rounds.desk.minutesHint') }}</small>
    </label>
  </ActButton>
</template>
