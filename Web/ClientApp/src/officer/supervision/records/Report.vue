<script setup lang="ts">
import { computed, ref } from 'vue'
import { get, post } from '@/shared/api/http'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Counter from '@/shared/forms/Counter.vue'
import { useForm } from '@/shared/forms/useForm'
import Adjustments from './Adjustments.vue'
import CorrectAnswer from './CorrectAnswer.vue'
import FigureList from './FigureList.vue'
import FormHead from './FormHead.vue'
import Stale from '@/shared/pages/Stale.vue'
import AmendmentList from '@/shared/pages/AmendmentList.vue'
import { useRecord } from './useRecords'

/** One branch's report. Its figures are filled in and cannot be typed over. */
const props = defineProps<{ id: string; branch: string }>()
const { t, day, dayClock } = useFormat()
const { data, refusal, load } = useRecord(
  () => get('/api/forms/{id}/reports/{branch}', { ...props }),
  () => `${props.id} ${props.branch}`,
)
const typed = ref<string[]>([])
const asks = computed(() => data.value?.questions.some((it) => it.answer === undefined))
// Whatever refused it, the page shows what is true now: other figures, or who was first.
const sending = useForm(() => {
  const answers = data.value!.questions.map((_, at) => typed.value[at] ?? '')
  return post('/api/forms/{id}/reports/{branch}', { answers, seen: data.value!.stamp }, { ...props }).finally(
    load,
  )
})
</script>

<template>
  <div class="page narrow stack">
    <FormHead v-if="data" :form="data.form" :node="branch" :name="data.nodeName" />
    <Stale :as-of="data?.asOf" :refusal="refusal" @retry="load" />
    <template v-if="data">
      <p v-if="data.sentAt" role="status" data-testid="report-sent">
        <span class="tag pine">{{ t('records.forms.sent') }}</span>
        {{
          t(data.sentBy ? 'records.forms.sentBy' : 'records.forms.sentItself', {
            name: data.sentBy,
            at: dayClock(data.sentAt),
          })
        }}
      </p>
      <section v-if="data.figures.length" class="card stack" data-testid="report-figures">
        <FigureList :ratios="data.figures" :node="branch" :period="data.form.period" :as-of="data.asOf" />
        <p class="small quiet">
          {{ t(data.sentAt ? 'records.forms.frozen' : 'records.forms.wrong', { at: dayClock(data.asOf) }) }}
        </p>
      </section>
      <Adjustments
        :title="t('records.forms.earlier')"
        :lines="data.adjustments"
        :node="branch"
        :as-of="data.asOf"
      />
      <Adjustments
        :title="t('records.forms.changed')"
        :lines="data.changed"
        :node="branch"
        :as-of="Date.now()"
      />
      <form :ref="sending.attach" class="stack" @submit.prevent="sending.submit">
        <div v-for="(it, at) in data.questions" :key="at" class="field">
          <span :id="`question-${at}`">{{ it.text }}</span>
          <p v-if="it.answer !== undefined">
            {{ it.answer === 'yes' || it.answer === 'no' ? t(`records.forms.${it.answer}`) : it.answer }}
            <span v-if="!data.sentAt" class="small quiet">{{ t('records.forms.answered') }}</span>
          </p>
          <p v-else-if="!data.maySend" class="quiet">—</p>
          <div
            v-else-if="it.kind === 'yesNo'"
            class="choices"
            role="radiogroup"
            :aria-labelledby="`question-${at}`"
          >
            <label v-for="word in ['yes', 'no']" :key="word" class="choice">
              <input v-model="typed[at]" type="radio" :name="`answer-${at}`" :value="word" required />
              <span>{{ t(`records.forms.${word}`) }}</span>
            </label>
          </div>
          <template v-else>
            <input
              v-model="typed[at]"
              class="input"
              :inputmode="it.kind === 'number' ? 'decimal' : 'text'"
              required
              :aria-labelledby="`question-${at}`"
            />
            <Counter :text="typed[at] ?? ''" limit="SendReport.answers" />
          </template>
        </div>
        <RefusalNote :refusal="sending.refusal.value" />
        <button
          v-if="data.maySend"
          class="button primary wide"
          :aria-busy="sending.busy.value"
          data-testid="report-send"
        >
          {{ t('records.forms.send') }}
        </button>
        <p v-if="!data.sentAt && !asks" class="small quiet">
          {{ t('records.forms.itself', { day: day(data.form.dueAt - 1) }) }}
        </p>
      </form>
      <AmendmentList :lines="data.amendments" named />
      <div v-if="data.mayCorrect && data.questions.length" class="row">
        <CorrectAnswer :report="data" @done="load" />
      </div>
    </template>
  </div>
</template>
