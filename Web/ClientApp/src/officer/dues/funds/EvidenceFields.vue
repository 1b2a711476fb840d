<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { get, post } from '@/shared/api/http'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { today, useMoney } from '@/member/dues/money'
import SelectField from '@/member/dues/SelectField.vue'
import { useFigures } from '@/member/dues/useFigures'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'

/** What spending rests on: signed minutes or the date of the decision, and a document. */
const props = defineProps<{ node: string }>()
const minutes = defineModel<string>('minutes', { required: true })
const decidedOn = defineModel<string>('decidedOn', { required: true })
const attachment = defineModel<string>('attachment', { required: true })
const MAX_BYTES = 10 * 1024 * 1024
const { t, date } = useMoney()

const signed = useFigures(() => get('/api/nodes/{id}/funds/minutes', { id: props.node }), {
  key: () => props.node,
  kinds: [],
})
const decisions = computed(() => [
  ['', t('funds.noMinutes')] as const,
  ...(signed.data?.minutes ?? []).map(
    (it) => [it.id, `${date(it.at)} · ${it.topic || it.nodeName}`] as const,
  ),
])

const file = shallowRef<File>()
const tooLarge = computed(() => (file.value?.size ?? 0) > MAX_BYTES)
const { busy, refusal, submit } = useCommand(async () => {
  attachment.value = ''
  if (file.value && !tooLarge.value)
    attachment.value = (await post('/api/nodes/{id}/funds/documents', file.value, { id: props.node })).id
})

function choose(event: Event) {
  const input = event.target as HTMLInputElement
  file.value = input.files?.[0]
  // So that the same file can be chosen again after a failed upload.
  input.value = ''
  void submit()
}
</script>

<template>
  <SelectField
    v-if="decisions.length > 1"
    v-model="minutes"
    :label="t('funds.minutes')"
    :options="decisions"
  />
  <Field v-if="!minutes" v-model="decidedOn" :label="t('funds.decidedOn')" type="date" :max="today()" />
  <label class="button" :aria-busy="busy">
    {{ attachment ? t('funds.replaceDocument') : t('funds.uploadDocument') }}
    <input
      class="sr-only"
      type="file"
      accept="image/jpeg,image/png,image/webp,.heic,.heif,application/pdf"
      :disabled="busy"
      data-testid="entry-file"
      @change="choose"
    />
  </label>
  <p class="small" :class="tooLarge ? 'fault' : 'quiet'" role="status">
    {{ attachment ? t('funds.uploaded', { name: file?.name }) : t('funds.documentLine') }}
  </p>
  <RefusalNote :refusal="refusal" />
</template>

<style scoped>
.button {
  position: relative;
}
.button:has(:focus-visible) {
  outline: 3px solid var(--indigo);
  outline-offset: 2px;
}
</style>
