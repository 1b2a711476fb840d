<script setup lang="ts">
import { computed, defineAsyncComponent, onMounted, ref } from 'vue'
import type { ReflectionView } from '@/shared/api/schema'
import { LIMITS, type Clip } from '@/shared/api/wire'
import Icon from '@/shared/components/Icon.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Counter from '@/shared/forms/Counter.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { isTopic } from '@/shared/live/ids'

import { canRecord } from '@/member/gatherings/room/recorder'
import { useDraft } from '@/member/gatherings/room/useDraft'
import type { Thread } from './useReflections'

/** Writes or speaks below an item, or answers somebody. What was typed stays until it is stored, on each device. */
const props = defineProps<{ thread: Thread; label: string; to?: ReflectionView }>()
const emit = defineEmits<{ done: [] }>()
const RecordSheet = defineAsyncComponent(() => import('@/member/gatherings/room/RecordSheet.vue'))
const { t } = useFormat()
const text = ref('')
const recording = ref(false)
const field = ref<HTMLTextAreaElement>()
useDraft(props.to ? `${props.thread.id}-${props.to.seq}` : props.thread.id, text)
onMounted(() => props.to && field.value?.focus())
const filled = computed(() => !!text.value.trim())

async function post(said: { text: string; clip?: Clip }) {
  await props.thread.run('Post', { replyTo: props.to?.seq, ...said })
  emit('done')
}
const write = useCommand(async () => {
  if (!filled.value) return field.value?.focus()
  const sent = text.value
  await post({ text: sent.trim() })
  if (text.value === sent) text.value = ''
})
const clip = ref<Clip>()
const speak = useCommand(() => post({ text: '', clip: clip.value }))
function recorded(made: Clip) {
  recording.value = false
  clip.value = made
  void speak.submit()
}
</script>

<template>
  <form class="stack" data-testid="reflection-form" @submit.prevent="write.submit">
    <textarea
      ref="field"
      v-model="text"
      class="input"
      rows="2"
      :placeholder="label"
      :aria-label="label"
      data-testid="reflection-text"
    />
    <Counter :text="text" :limit="isTopic(thread.id) ? 'OpenTopic.text' : LIMITS.text" />
    <RefusalNote :refusal="write.refusal.value ?? speak.refusal.value" />
    <div class="row">
      <button class="button slim" :aria-busy="write.busy.value" data-testid="reflection-send">
        {{ t('study.thread.send') }}
      </button>
      <button
        v-if="canRecord() && !isTopic(thread.id)"
        type="button"
        class="button slim bare"
        :aria-busy="speak.busy.value"
        data-testid="reflection-speak"
        @click="recording = true"
      >
        <Icon name="mic" />{{ t('study.thread.speak') }}
      </button>
      <slot />
    </div>
    <RecordSheet v-if="recording" :gathering="thread.id" voice @close="recording = false" @done="recorded" />
  </form>
</template>

<style scoped>
form {
  gap: 8px;
}
textarea {
  min-height: 4.5rem;
  field-sizing: content;
}
</style>
