<script setup lang="ts">
import { reactive, ref, watch } from 'vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Field from '@/shared/forms/Field.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'
import { useForm } from '@/shared/forms/useForm'

/** A stored text that is edited in place. */
const props = defineProps<{
  label: string
  hint?: string
  confirm?: string
  stored: string
  testid: string
  send: (text: string, was?: Record<string, unknown>) => Promise<unknown>
  reload: () => Promise<unknown>
}>()
const edit = useEdit({ text: [() => props.label] })
const form = reactive(edit.begin({ text: props.stored }))
const isSaved = ref(false)
const { submit, attach, busy, refusal } = useForm(async () => {
  const isSent = await edit.save(form, ({ text }, was) => props.send(text, was).then(() => true))
  edit.begin(form)
  await props.reload()
  if (!isSent) edit.follow(form, { text: props.stored })
  isSaved.value = true
})
watch(
  () => props.stored,
  (text) => {
    if (!busy.value) isSaved.value = false
    edit.follow(form, { text })
  },
)
</script>

<template>
  <form :ref="attach" class="stack" @submit.prevent="submit" @input="isSaved = false">
    <Field
      v-model="form.text"
      :label="label"
      limit="SaveYearText.text"
      optional
      :hint="hint"
      :rows="6"
      :testid="testid"
    />
    <RefusalNote :refusal="refusal" />
    <div class="row">
      <button class="button slim" :aria-busy="busy" :data-testid="`${testid}-save`">
        {{ confirm ?? $t('act.save') }}<span class="sr-only">{{ label }}</span>
      </button>
      <span v-if="isSaved" class="small quiet" role="status" :data-testid="`${testid}-saved`">{{
        $t('rectify.saved')
      }}</span>
      <span v-else-if="form.text !== stored" class="tag ochre">{{ $t('rectify.unsaved') }}</span>
    </div>
  </form>
</template>
