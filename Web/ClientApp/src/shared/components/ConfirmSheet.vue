<script setup lang="ts">
import Field from '@/shared/forms/Field.vue'
import type { Limit } from '@/shared/forms/limits'
import FormSheet from './FormSheet.vue'

/** Asks once before something that cannot be undone, or for the sentence an action needs. */
const props = defineProps<{
  title: string
  text?: string
  confirm: string
  /** Label of the text to ask for; without it there is nothing to fill in. */
  ask?: string
  hint?: string
  limit?: Limit
  run: (text: string) => Promise<unknown>
}>()
const emit = defineEmits<{ close: [] }>()
const typed = defineModel<string>({ default: '' })

async function submit() {
  await props.run(typed.value.trim())
  emit('close')
}
</script>

<template>
  <FormSheet :title="title" :confirm="confirm" testid="ask-confirm" :run="submit" @close="emit('close')">
    <p v-if="text" class="quiet">{{ text }}</p>
    <Field
      v-if="ask"
      v-model="typed"
      :label="ask"
      :limit="limit"
      :rows="2"
      :placeholder="hint"
      testid="ask-text"
    />
    <slot />
  </FormSheet>
</template>
