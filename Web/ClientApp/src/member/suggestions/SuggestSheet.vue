<script setup lang="ts">
import { ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { get, post } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import FormSheet from '@/shared/components/FormSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import Sheet from '@/shared/components/Sheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useLoaded } from '@/shared/pages/useLoaded'
import SuggestionRow from './SuggestionRow.vue'

/** Turns one of the member's chat messages into a suggestion, or shows the one that it already is. */
const props = defineProps<{ chat: string; seq: number }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useFormat()
const router = useRouter()
const {
  data: draft,
  refusal,
  load,
} = useLoaded(() => get('/api/chats/{id}/suggestions/draft', { id: props.chat, seq: props.seq }))
const owner = ref('')
const text = ref('')
watch(draft, (it) => (owner.value ||= it?.owners[0]?.member ?? ''))

const send = (requestId: string) =>
  post(
    '/api/chats/{id}/suggestions',
    { requestId, seq: props.seq, owner: owner.value, text: text.value },
    { id: props.chat },
  ).then(load)
const follow = (id: string) =>
  post('/api/suggestions/{id}/follow', {}, { id }).then(
    () => router.push('/me/suggestions'),
    (error) => (refusal.value = refusalOf(error)),
  )
</script>

<template>
  <Sheet v-if="draft?.existing" :title="t('suggestions.sent')" @close="emit('close')">
    <ul>
      <SuggestionRow :suggestion="draft.existing" />
    </ul>
    <RouterLink class="button wide" to="/me/suggestions">{{ t('suggestions.all') }}</RouterLink>
    <button type="button" class="button wide" @click="emit('close')">{{ t('suggestions.back') }}</button>
  </Sheet>
  <FormSheet
    v-else
    :title="t('room.suggest')"
    :confirm="t('suggestions.send')"
    testid="suggestion-send"
    :blocked="!draft"
    :fault="refusal"
    :run="send"
    @close="emit('close')"
  >
    <template v-if="draft">
      <p v-if="draft.text">{{ draft.text }}</p>
      <label v-else class="field">
        <span>{{ t('suggestions.summary') }}</span>
        <textarea v-model="text" class="input" rows="3" required />
      </label>
      <label class="field">
        <span>{{ t('suggestions.owner') }}</span>
        <select v-model="owner" class="input" required>
          <option v-for="it in draft.owners" :key="it.member" :value="it.member">
            {{ it.name }} · {{ it.nodeName }}
          </option>
        </select>
      </label>
      <p class="small quiet">{{ t('suggestions.ownerNote') }}</p>
      <template v-if="draft.similar.length">
        <h3>{{ t('suggestions.similar') }}</h3>
        <ul class="list">
          <SuggestionRow v-for="it in draft.similar" :key="it.id" :suggestion="it">
            <button type="button" class="button slim" @click="follow(it.id)">
              {{ t('suggestions.follow') }}
            </button>
          </SuggestionRow>
        </ul>
      </template>
    </template>
    <Loading v-else-if="!refusal" :rows="3" />
  </FormSheet>
</template>
