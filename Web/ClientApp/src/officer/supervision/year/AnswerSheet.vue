<script setup lang="ts">
import { ref } from 'vue'
import TransferDraft from '@/officer/admin/leavers/TransferDraft.vue'
import { post } from '@/shared/api/http'
import type { BeginTransfer, UnseenAnswer } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'

/** What became of a member who was not seen. Nothing here changes a standing. */
const props = defineProps<{ member: string; name: string; onLine: boolean; reload: () => Promise<void> }>()
const emit = defineEmits<{ close: [] }>()
const answers: UnseenAnswer[] = props.onLine ? ['contacted', 'leave', 'searching'] : ['contacted', 'leave']
const answer = ref<UnseenAnswer>('contacted')
const until = ref('')
const moving = ref(false)

// After a refusal the list says who was first.
const close = (sent: Promise<unknown>) => sent.finally(props.reload).then(() => emit('close'))
const send = () =>
  close(
    post(
      '/api/unseen/{id}/answer',
      { answer: answer.value, until: answer.value === 'leave' ? until.value : undefined },
      { id: props.member },
    ),
  )
const draft = (asked: BeginTransfer) => close(post('/api/unseen/{id}/transfer', asked, { id: props.member }))
</script>

<template>
  <TransferDraft v-if="moving" :name="name" :run="draft" @close="emit('close')" />
  <FormSheet
    v-else
    :title="name"
    :confirm="$t('year.unseen.save')"
    testid="unseen-save"
    :run="send"
    @close="emit('close')"
  >
    <div class="choices" role="radiogroup" :aria-label="$t('year.unseen.answer')">
      <label v-for="it in answers" :key="it" class="choice">
        <input v-model="answer" type="radio" name="answer" :value="it" />
        <span>{{ $t(`year.unseen.answers.${it}`) }}</span>
      </label>
    </div>
    <Field
      v-if="answer === 'leave'"
      v-model="until"
      :label="$t('year.unseen.until')"
      type="date"
      name="until"
    />
    <p class="small quiet">
      {{ $t(answer === 'leave' ? 'year.unseen.leaveLine' : 'year.unseen.quietLine') }}
    </p>
    <button v-if="onLine" type="button" class="button" data-testid="unseen-moved" @click="moving = true">
      {{ $t('year.unseen.moved') }}
    </button>
  </FormSheet>
</template>
