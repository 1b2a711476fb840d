<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { ChooseAfterWait } from '@/shared/api/schema'
import { type Consultation } from '@/shared/api/wire'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { nameOf } from '@/shared/pages/people'
import type { ThreadView } from './useThread'

/** The limit has passed without a reply, or no committee reads it. Nothing goes up by itself: the member chooses. */
const props = defineProps<{ thread: ThreadView; item: Consultation }>()
const { t } = useFormat()
const { act, load, above, entries, limitSeconds, mayPassOn } = props.thread
const passOn = computed(() =>
  mayPassOn.value ? t('ask.unanswered.passOn', { node: above.value?.nodeName }) : t('ask.unanswered.above'),
)
const asking = ref(false)
const first = entries.value.find((it) => it.by === props.item.member && it.text)
const question = reactive({ subject: props.item.subject, text: first?.text ?? '' })
const choose = (choice: ChooseAfterWait) =>
  post('/api/consultations/{id}/choice', choice, { id: props.item.id })

async function askAbove() {
  await choose({ asksAbove: true, ...question })
  asking.value = false
  await load()
}
</script>

<template>
  <div class="stack overdue" data-testid="consultation-overdue">
    <p v-if="item.above" class="small">
      <RouterLink class="link" :to="`/ask/${item.above}`" data-testid="consultation-above">{{
        t('ask.unanswered.asked')
      }}</RouterLink>
    </p>
    <p v-else-if="mayPassOn" class="small quiet" role="status">
      {{
        t(`ask.unanswered.${thread.officers.value.length ? 'atGroup' : 'noReader'}`, { node: item.nodeName })
      }}
    </p>
    <p v-else class="small quiet" role="status">
      {{
        t(item.hasChosen ? 'ask.unanswered.waiting' : 'ask.unanswered.lead', {
          h: Math.round(limitSeconds / 3600),
        })
      }}
    </p>
    <div class="row">
      <button
        v-if="item.hasChosen === false"
        type="button"
        class="button slim"
        data-testid="overdue-wait"
        @click="act(() => choose({ asksAbove: false }))"
      >
        {{ t('ask.unanswered.wait') }}
      </button>
      <button
        v-if="above && !item.above"
        type="button"
        class="button slim"
        data-testid="overdue-above"
        @click="asking = true"
      >
        {{ passOn }}
      </button>
    </div>
  </div>
  <FormSheet
    v-if="asking && above"
    :title="passOn"
    :confirm="t('ask.submit')"
    testid="above-send"
    :run="askAbove"
    @close="asking = false"
  >
    <p class="quiet">
      {{
        t('ask.unanswered.readers', {
          node: above.nodeName,
          names: above.officers.map(nameOf).join(t('waiting.comma')),
        })
      }}
    </p>
    <Field v-model="question.subject" :label="t('ask.subject')" limit="ChooseAfterWait.subject" />
    <Field v-model="question.text" :label="t('ask.text')" limit="ChooseAfterWait.text" />
  </FormSheet>
</template>

<style scoped>
.overdue {
  justify-items: center;
  gap: 4px;
  text-align: center;
}
.row {
  justify-content: center;
}
</style>
