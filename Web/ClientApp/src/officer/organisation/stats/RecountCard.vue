<script setup lang="ts">
import { computed, onUnmounted, watch } from 'vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useReader } from '@/shared/reading/useReader'
import { readRecount, startRecount, type Recount } from './api'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Officers of the root may have everything counted anew, and see that nothing differed. */
const EVERY_MS = 700
const { t, count, dayClock } = useFormat()
const { data, load } = useReader(readRecount)
/** Until one has run, there is nothing to tell. */
const state = computed(() => (data.value?.startedAt ? data.value : undefined))
const { refusal, submit: take } = useCommand(
  async (start: () => Promise<Recount>) => (data.value = await start()),
)
let timer: ReturnType<typeof setTimeout> | undefined
watch(data, (it) => {
  clearTimeout(timer)
  if (it?.running) timer = setTimeout(load, EVERY_MS)
})
onUnmounted(() => clearTimeout(timer))
</script>

<template>
  <section class="card stack">
    <h2>{{ t('stats.recount') }}</h2>
    <p class="small quiet">{{ t('stats.recountHint') }}</p>
    <RefusalNote v-if="refusal" :refusal="refusal" />
    <div aria-live="polite">
      <progress v-if="state?.running" max="1" :value="state.progress" :aria-label="t('stats.recountRuns')" />
      <p v-else-if="state?.failed">{{ t('stats.recountFailed') }}</p>
      <p v-else-if="state" data-testid="recount-result">
        {{
          t(state.differences ? 'stats.recountDiffers' : 'stats.recountRight', {
            at: dayClock(state.endedAt ?? state.startedAt),
            nodes: count(state.nodes),
            people: count(state.people),
            n: count(state.differences),
          })
        }}
      </p>
    </div>
    <button
      type="button"
      class="button slim"
      data-testid="recount-start"
      :disabled="state?.running"
      @click="take(startRecount)"
    >
      {{ t(state?.running ? 'stats.recountRuns' : 'stats.recountStart') }}
    </button>
  </section>
</template>

<style scoped>
progress {
  width: 100%;
}
</style>
