<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { OpinionReply, PromiseOutcome } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import ActButton from '@/shared/pages/ActButton.vue'
import TextField from '@/shared/pages/TextField.vue'
import { MAX_LENGTH } from './limits'

/** The owner of a promise, or an officer, says what has become of it. */
const props = defineProps<{ gathering: string; opinion: string; reply: OpinionReply }>()
const emit = defineEmits<{ done: [] }>()
const OUTCOMES = ['done', 'planned', 'declined'] as const
const { t } = useFormat()
const outcome = ref<PromiseOutcome>('done')
const text = ref('')
const due = ref('')

const settle = () =>
  post(
    '/api/gatherings/{id}/rounds/opinions/{opinion}/outcome',
    { outcome: outcome.value, text: text.value, due: outcome.value === 'planned' ? due.value : undefined },
    { id: props.gathering, opinion: props.opinion },
  )
</script>

<template>
  <ActButton
    :label="t(reply.result && !reply.result.due ? 'rounds.settle.correct' : 'rounds.settle.title')"
    :confirm="t('rounds.settle.send')"
    testid="promise-settle"
    :draft="opinion"
    :run="settle"
    @done="emit('done')"
  >
    <fieldset class="choices" :aria-label="t('rounds.settle.title')">
      <label v-for="it in OUTCOMES" :key="it" class="choice">
        <input v-model="outcome" type="radio" name="outcome" :value="it" :data-testid="`settle-${it}`" />
        <span>{{ t(`rounds.settle.${it}`) }}</span>
      </label>
    </fieldset>
    <TextField
      v-model="text"
      :label="t('rounds.settle.text')"
      :hint="t('rounds.settle.hint')"
      :rows="3"
      :most="MAX_LENGTH.reply"
      testid="settle-text"
    />
    <label v-if="outcome === 'planned'" class="field">
      <span>{{ t('rounds.reply.due') }}</span>
      <input v-model="due" class="input" type="date" required />
    </label>
  </ActButton>
</template>
