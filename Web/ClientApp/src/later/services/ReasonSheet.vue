<script setup lang="ts">
import { ref } from 'vue'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'

export interface Reasoned {
  title: string
  hint?: string
  /** What stands in the field at first. */
  text?: string
  label?: string
  optional?: boolean
  send: (text: string) => Promise<unknown>
}

/** A step that takes one text, mostly its reason. */
const props = defineProps<{ step: Reasoned; reload: () => Promise<unknown> }>()
const emit = defineEmits<{ close: [] }>()
const text = ref(props.step.text ?? '')

async function run() {
  await props.step.send(text.value).finally(props.reload)
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="step.title"
    :confirm="$t('act.confirm')"
    testid="reason-send"
    :run="run"
    @close="emit('close')"
  >
    <Field
      v-model="text"
      :label="step.label ?? $t('activity.reason')"
      limit="ReasonedRequest.reason"
      :hint="step.hint"
      testid="reason"
      :optional="step.optional"
    />
  </FormSheet>
</template>
