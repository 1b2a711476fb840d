<script setup lang="ts">
import { ref } from 'vue'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'

/** One step, with the text that it needs. The page is read again after a refusal too, so that it shows who was first. */
const props = defineProps<{
  title: string
  confirm?: string
  /** Label of the text; without it there is none. */
  ask?: string
  run: (text: string) => Promise<unknown>
}>()
const emit = defineEmits<{ close: []; changed: [] }>()
const text = ref('')

async function submit() {
  try {
    await props.run(text.value)
    emit('close')
  } finally {
    emit('changed')
  }
}
</script>

<template>
  <FormSheet
    :title="title"
    :confirm="confirm ?? $t('act.confirm')"
    testid="step-confirm"
    :run="submit"
    @close="emit('close')"
  >
    <slot />
    <Field v-if="ask" v-model="text" :label="ask" limit="StepFinding.text" testid="step-text" />
    <slot name="after" />
  </FormSheet>
</template>
