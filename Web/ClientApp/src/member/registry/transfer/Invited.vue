<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import type { Invitation } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { answerInvitation } from './api'

/** The transfer that the branch has filled in for the member. One more tap sends it. */
const props = defineProps<{ invitation: Invitation }>()
const emit = defineEmits<{ changed: [] }>()
const { t, day } = useFormat()
const router = useRouter()
const { transfer } = props.invitation
const declining = ref(false)
const place = ref('')
const accept = useCommand(async () => {
  await answerInvitation(transfer, { answer: 'accept' })
  await router.push(`/transfer/${transfer}`)
})
const later = useCommand(async () => {
  await answerInvitation(transfer, { answer: 'later' })
  emit('changed')
})
async function decline() {
  await answerInvitation(transfer, { answer: 'elsewhere', place: place.value })
  emit('changed')
}
</script>

<template>
  <section class="card stack" data-testid="invitation">
    <h2>{{ t('transfer.invite.title', { name: invitation.targetName }) }}</h2>
    <p class="small quiet">{{ invitation.byName }} · {{ day(invitation.at) }}</p>
    <p>{{ t('transfer.invite.lead') }}</p>
    <RefusalNote :refusal="accept.refusal.value ?? later.refusal.value" />
    <button
      type="button"
      class="button primary"
      :aria-busy="accept.busy.value"
      data-testid="invitation-accept"
      @click="accept.submit"
    >
      {{ t('transfer.invite.accept') }}
    </button>
    <p v-if="invitation.answer" class="small quiet" role="status">{{ t('transfer.invite.putOff') }}</p>
    <div class="row">
      <button
        v-if="!invitation.answer"
        type="button"
        class="button"
        data-testid="invitation-later"
        @click="later.submit"
      >
        {{ t('transfer.invite.later') }}
      </button>
      <button type="button" class="button" @click="declining = true">
        {{ t('transfer.invite.elsewhere') }}
      </button>
    </div>
    <FormSheet
      v-if="declining"
      :title="t('transfer.invite.elsewhere')"
      :confirm="t('act.confirm')"
      testid="invitation-elsewhere"
      :run="decline"
      @close="declining = false"
    >
      <Field v-model="place" :label="t('transfer.invite.where')" limit="AnswerInvitation.place" optional />
    </FormSheet>
  </section>
</template>
