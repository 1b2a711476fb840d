<script setup lang="ts">
import { UNREACHABLE } from '@/shared/api/refusal'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useForm } from '@/shared/forms/useForm'

/** A form inside a page: its fields, why it was refused, and one button. */
const props = defineProps<{
  label: string
  testid: string
  /** Something else on the screen is the main thing to do. */
  quiet?: boolean
  /** A ballot is never queued, so the voter must know when it has not arrived. */
  ballot?: boolean
  run: () => Promise<unknown>
}>()
const { busy, refusal, submit, attach } = useForm(async () => {
  await props.run()
})
</script>

<template>
  <form :ref="attach" class="stack" @submit.prevent="submit">
    <slot />
    <p v-if="ballot && refusal?.rule === UNREACHABLE.rule" class="fault" role="alert">
      {{ $t('elections.undelivered') }}
    </p>
    <RefusalNote v-else :refusal="refusal" />
    <button class="button" :class="{ primary: !quiet }" :aria-busy="busy" :data-testid="testid">
      {{ label }}
    </button>
  </form>
</template>
