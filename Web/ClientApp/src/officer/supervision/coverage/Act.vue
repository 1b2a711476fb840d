<script setup lang="ts">
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'

/** A button that does its work at one tap, and says beside it why it was refused. */
const props = defineProps<{
  word: string
  /** Whom or what it is about, for screen readers. */
  about?: string
  testid?: string
  bare?: boolean
  run: () => Promise<unknown>
}>()
const emit = defineEmits<{ done: [] }>()
const { busy, refusal, submit } = useCommand(async () => {
  await props.run()
  emit('done')
})
</script>

<template>
  <button
    type="button"
    class="button slim"
    :class="{ bare }"
    :aria-busy="busy"
    :data-testid="testid"
    @click="submit"
  >
    {{ word }}<span class="sr-only">{{ about }}</span>
  </button>
  <RefusalNote :refusal="refusal" />
</template>
