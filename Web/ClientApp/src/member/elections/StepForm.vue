<script setup lang="ts">
import { UNREACHABLE } from '@/shared/api/refusal'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useSubmit } from '@/shared/components/useSubmit'

/** A form inside a page: its fields, why it was refused, and one button. */
const props = defineProps<{
  label: string
  testid: string
  /** Something else on the screen is the main thing to do. */
  quiet?: boolean
  /** A ballot is never queued, so the voter must know when it has not arrived. */
  ballot?: boolean
  run: (requestId: string) => Promise<unknown>
}>()
const { busy, refusal, submit, renew } = useSubmit(async (requestId) => {
  await props.run(requestId)
})
</script>

<template>
  <form class="stack" @submit.prevent="submit" @input="renew">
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
