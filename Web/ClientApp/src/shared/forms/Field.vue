<script setup lang="ts" generic="T">
import { computed, useAttrs, useId, useTemplateRef } from 'vue'
import { vFault } from '@/shared/components/faults'
import Counter from './Counter.vue'
import { excess, keepsLines, type Limit } from './limits'

/**
 * A labelled field: a select of the options in its slot, several lines where its limit or `rows` says so, or else an
 * input. Other attributes, such as `type`, go to that control. A text over its limit is kept whole and holds the form back.
 */
defineOptions({ inheritAttrs: false })
const props = defineProps<{
  label: string
  /** For a row of a list, whose place says what it is. Screen readers still get the label. */
  hideLabel?: boolean
  limit?: Limit
  optional?: boolean
  rows?: number
  hint?: string
  /** What is wrong with the value, said once somebody tries to send it. */
  fault?: string | false
  /** Finds the value in a draft, where there is no test id or named limit. */
  name?: string
  testid?: string
}>()
const value = defineModel<T>()
const attrs = useAttrs()
const id = useId()
const text = computed(() => String(value.value ?? ''))
const wrong = computed(() => (props.limit && excess(text.value, props.limit) > 0 ? 'too long' : props.fault))
const control = () => ({
  autocomplete: 'off',
  required: !props.optional,
  'data-testid': props.testid,
  ...attrs,
  ref: 'element',
  class: 'input',
  // Keeps the hint and the counter out of the field's name.
  'aria-labelledby': id,
  'aria-describedby': props.hint ? `${id}-hint` : undefined,
  // Not `name`, under which browsers remember what was typed.
  'data-name': props.name ?? (typeof props.limit === 'string' ? props.limit : undefined),
})
defineExpose({ element: useTemplateRef<HTMLInputElement & HTMLTextAreaElement>('element') })
</script>

<template>
  <label :class="['field', { 'in-row': hideLabel }, attrs.class]">
    <span :id="id" :class="{ 'sr-only': hideLabel }">{{ label }}</span>
    <select v-if="$slots.default" v-model="value" v-fault="wrong" v-bind="control()">
      <slot />
    </select>
    <textarea
      v-else-if="rows || keepsLines(limit)"
      v-model="value as string"
      v-fault="wrong"
      :rows="rows ?? 3"
      v-bind="control()"
    />
    <input v-else v-model="value" v-fault="wrong" v-bind="control()" />
    <Counter v-if="limit" :text="text" :limit="limit" />
    <small v-if="hint" :id="`${id}-hint`" class="small quiet">{{ hint }}</small>
  </label>
</template>

<style scoped>
.in-row {
  position: relative;
  flex: 1;
  min-width: 0;
}
</style>
