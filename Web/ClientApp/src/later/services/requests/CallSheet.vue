<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { AgencyContact, CasePartyView, PartAnswer } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { fromField, toField } from '@/shared/format/time'
import Field from '@/shared/forms/Field.vue'
import { serverNow } from '@/shared/live/clock'
import { ANSWERS } from './answers'

/** An agency's answer that came by phone: what it was, who gave it and when. */
const props = defineProps<{ id: string; part: CasePartyView; contacts: AgencyContact[] }>()
const emit = defineEmits<{ close: []; done: [] }>()
const answer = ref<PartAnswer>()
const text = ref('')
const who = ref(props.contacts.length === 1 ? props.contacts[0]!.name : '')
const at = ref(toField(serverNow()))

async function send() {
  const call = {
    agency: props.part.side,
    answer: answer.value!,
    text: text.value,
    who: who.value,
    at: fromField(at.value),
  }
  await post('/api/service-requests/{id}/calls', call, { id: props.id })
  emit('done')
}
</script>

<template>
  <FormSheet
    :title="part.name"
    :confirm="$t('act.save')"
    testid="call-send"
    :run="send"
    @close="emit('close')"
  >
    <div class="choices" role="radiogroup" :aria-label="$t('requests.call.title')">
      <label v-for="it in ANSWERS" :key="it" class="choice">
        <input v-model="answer" type="radio" name="answer" :value="it" required />
        <span>{{ $t(`requests.parts.${it}`) }}</span>
      </label>
    </div>
    <Field
      v-if="answer"
      v-model="text"
      :label="$t(`requests.say.${answer}`)"
      limit="EnterPartAnswer.text"
      :hint="$t('requests.notAgencies')"
      testid="call-text"
      :optional="answer === 'yes'"
    />
    <Field v-model="who" :label="$t('requests.call.who')" limit="EnterPartAnswer.who" testid="call-who" />
    <Field v-model="at" :label="$t('requests.call.at')" type="datetime-local" />
  </FormSheet>
</template>
