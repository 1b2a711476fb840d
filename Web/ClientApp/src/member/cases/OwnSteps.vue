<script setup lang="ts" generic="Step extends string">
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'

/** Buttons for steps that only one kind has. Their words are `WORDS.do.STEP`. */
const props = defineProps<{
  words: string
  steps: Step[]
  main?: Step
  /** Takes the step, or opens its form. */
  press: (step: Step) => unknown
}>()
let tapped: Step
const { busy, refusal, submit } = useCommand(async () => {
  await props.press(tapped)
})
function tap(step: Step) {
  if (busy.value) return
  tapped = step
  void submit()
}
</script>

<template>
  <div v-if="steps.length" class="own">
    <button
      v-for="it in steps"
      :key="it"
      type="button"
      class="button slim"
      :class="{ primary: it === main }"
      :data-testid="`${words}-${it}`"
      @click="tap(it)"
    >
      {{ $t(`${words}.do.${it}`) }}
    </button>
  </div>
  <RefusalNote :refusal="refusal" />
</template>

<style scoped>
.own {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
}
</style>
