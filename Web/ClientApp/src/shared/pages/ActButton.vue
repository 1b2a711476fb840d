<script setup lang="ts">
import { ref } from 'vue'
import FormSheet from '@/shared/components/FormSheet.vue'

/** A button that opens a form. The slot holds its fields, or what is about to happen. */
const props = defineProps<{
  label: string
  testid: string
  /** Of the form, where the button's word is not enough. */
  title?: string
  confirm?: string
  primary?: boolean
  blocked?: boolean
  draft?: boolean | string
  run: () => Promise<unknown>
}>()
const emit = defineEmits<{ open: []; done: [] }>()
const open = ref(false)

function show() {
  emit('open')
  open.value = true
}
async function send() {
  // After a refusal too, so that the page shows who was first.
  await props.run().finally(() => emit('done'))
  open.value = false
}
</script>

<template>
  <button type="button" class="button slim" :class="{ primary }" :data-testid="testid" @click="show">
    {{ label }}
  </button>
  <FormSheet
    v-if="open"
    :title="title ?? label"
    :confirm="confirm ?? label"
    :testid="`${testid}-send`"
    :blocked="blocked"
    :draft="draft"
    :run="send"
    @close="open = false"
  >
    <slot />
  </FormSheet>
</template>
