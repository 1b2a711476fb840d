<script setup lang="ts">
import { ref } from 'vue'
import TextField from '@/shared/pages/TextField.vue'
import { post } from '@/shared/api/http'
import type { AgencyContact, CasePartyView, PartAnswer } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { fromField, toField } from '@/shared/format/time'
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
    <TextField
      v-if="answer"
      v-model="text"
      :label="$t(`requests.say.${answer}`)"
      :optional="answer === 'yes'"
      :hint="$t('requests.notAgencies')"
      testid="call-text"
      :rows="3"
    />
    <label class="field">
      <span>{{ $t('requests.call.who') }}</span>
      <input v-model="who" class="input" maxlength="100" required data-testid="call-who" />
    </label>
    <label class="field">
      <span>{{ $t('requests.call.at') }}</span>
      <input v-model="at" type="datetime-local" class="input" required />
    </label>
  </FormSheet>
</template>
