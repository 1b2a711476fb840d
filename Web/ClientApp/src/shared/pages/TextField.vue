<script setup lang="ts">
import { computed, useId } from 'vue'
import TooLong from '@/shared/components/TooLong.vue'

/** A labelled text: one line, or several where `rows` is given. */
const props = defineProps<{
  label: string
  rows?: number
  /** Warns above this many characters. For several lines it is 4,000 unless given. */
  most?: number
  hint?: string
  optional?: boolean
  autocomplete?: 'off'
  testid?: string
}>()
const text = defineModel<string>({ required: true })
const id = useId()
const limit = computed(() => props.most ?? (props.rows ? 4000 : undefined))
const control = computed(() => ({
  required: !props.optional,
  autocomplete: props.autocomplete,
  // Keeps the hint and the warning out of the field's name.
  'aria-labelledby': id,
  'aria-describedby': props.hint ? `${id}-hint` : undefined,
  'data-testid': props.testid,
}))
</script>

<template>
  <label class="field">
    <span :id="id">{{ label }}</span>
    <textarea v-if="rows" v-model="text" class="input" :rows="rows" v-bind="control" />
    <input v-else v-model="text" class="input" type="text" v-bind="control" />
    <TooLong v-if="limit" :text="text" :most="limit" />
    <small v-if="hint" :id="`${id}-hint`" class="small quiet">{{ hint }}</small>
  </label>
</template>
