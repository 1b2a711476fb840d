<script setup lang="ts">
import { ref } from 'vue'
import type { AmendmentKind } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import ActButton from './ActButton.vue'
import { AMENDMENTS, LABELS } from './amendments'

/** Corrects something or takes it back, with a reason. The slot holds the corrected fields, or what is taken back. */
defineProps<{
  kind: AmendmentKind
  run: (asked: { reason: string }) => Promise<unknown>
}>()
const emit = defineEmits<{ open: []; done: [] }>()
const { say } = useFormat()
const reason = ref('')

function open() {
  reason.value = ''
  emit('open')
}
</script>

<template>
  <ActButton
    :label="say(AMENDMENTS[kind])"
    :testid="`amend-${kind}`"
    :run="() => run({ reason })"
    @open="open"
    @done="emit('done')"
  >
    <slot />
    <Field
      v-model="reason"
      :label="say(LABELS.reason)"
      limit="TakeStepBack.reason"
      :hint="say(LABELS.hint)"
      testid="amend-reason"
    />
  </ActButton>
</template>
