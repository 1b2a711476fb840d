<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { OpinionReply, PromiseOutcome } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'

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
    <Field
      v-model="text"
      :label="t('rounds.settle.text')"
      limit="SettlePromise.text"
      :hint="t('rounds.settle.hint')"
      testid="settle-text"
    />
    <Field v-if="outcome === 'planned'" v-model="due" :label="t('rounds.reply.due')" type="date" name="due" />
  </ActButton>
</template>
