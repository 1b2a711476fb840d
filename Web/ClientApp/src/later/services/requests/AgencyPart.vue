<script setup lang="ts">
import { ref } from 'vue'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useCaseWords } from '@/member/cases/useCaseWords'
import { post } from '@/shared/api/http'
import type { AgencyPart, PartAnswer } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNow } from '@/shared/live/clock'
import { ANSWERS } from './answers'

/** One part as its agency sees it. A plain yes is one tap; the other answers need a sentence. */
const props = defineProps<{ part: AgencyPart; code: string }>()
const emit = defineEmits<{ changed: [] }>()
const { t, dayClock } = useFormat()
const { lastDay } = useCaseWords()
const now = useNow()
const form = ref<{ answer?: PartAnswer; text: string }>()

async function send() {
  const said = form.value ?? { answer: 'yes' as const }
  try {
    await post('/api/agency-link/answers', {
      code: props.code,
      part: { case: props.part.case, ...said },
    })
    form.value = undefined
  } finally {
    emit('changed')
  }
}
const { refusal, submit } = useCommand(send)
const press = (answer: PartAnswer) => (answer === 'yes' ? submit() : (form.value = { answer, text: '' }))
</script>

<template>
  <section class="card stack" data-testid="agency-part" :data-outcome="part.outcome">
    <p class="row">
      <span v-if="part.outcome" class="tag" :class="{ pine: part.outcome.startsWith('yes') }">{{
        t(`requests.parts.${part.outcome}`)
      }}</span>
      <span v-else class="tag" :class="{ ochre: part.dueAt <= now }">{{
        t(part.dueAt <= now ? 'cases.partLate' : 'cases.partDue', { day: lastDay(part.dueAt) })
      }}</span>
      <span class="small quiet">{{ part.nodeName }}</span>
      <span v-if="part.filer" class="small quiet">{{ t('requests.link.filer', { name: part.filer }) }}</span>
    </p>
    <div v-for="(it, at) in part.texts" :key="at">
      <p class="small quiet">
        {{ it.author }} {{ it.outcome && t(`requests.parts.${it.outcome}`) }} · {{ dayClock(it.at) }}
      </p>
      <p v-if="it.text" class="text">{{ it.text }}</p>
    </div>
    <div v-if="part.isOpen" class="row">
      <button
        v-for="it in ANSWERS.filter((one) => one !== 'yes' || part.outcome !== one)"
        :key="it"
        type="button"
        class="button slim"
        :data-testid="`part-${it}`"
        @click="press(it)"
      >
        {{ t(`requests.parts.${it}`) }}
      </button>
      <button type="button" class="button soft slim" @click="form = { text: '' }">
        {{ t('cases.do.write') }}
      </button>
    </div>
    <RefusalNote :refusal="refusal" />
    <FormSheet
      v-if="form"
      :title="t(form.answer ? `requests.parts.${form.answer}` : 'cases.do.write')"
      :confirm="t('cases.send')"
      testid="part-send"
      :run="send"
      @close="form = undefined"
    >
      <Field
        v-model="form.text"
        :label="t(form.answer ? `requests.say.${form.answer}` : 'cases.texts.write')"
        limit="AnswerPart.text"
        :hint="t(form.answer ? 'requests.notAgencies' : 'cases.readers.own')"
        testid="part-text"
      />
    </FormSheet>
  </section>
</template>

<style scoped>
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
