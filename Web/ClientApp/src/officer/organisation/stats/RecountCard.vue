<script setup lang="ts">
import { onMounted, onUnmounted, ref, shallowRef } from 'vue'
import { refusalOf } from '@/shared/api/refusal'
import { readRecount, startRecount, type Recount } from './api'
import type { Refusal } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Officers of the root may have everything counted anew, and see that nothing differed. */
const EVERY_MS = 700
const { t, count, dayClock } = useFormat()
const state = shallowRef<Recount>()
const refusal = ref<Refusal>()
let timer: ReturnType<typeof setTimeout> | undefined

async function take(read: () => Promise<Recount>) {
  clearTimeout(timer)
  try {
    state.value = await read()
    refusal.value = undefined
    if (state.value.running) timer = setTimeout(() => void take(readRecount), EVERY_MS)
  } catch (error) {
    refusal.value = refusalOf(error)
  }
}
onMounted(async () => {
  const read = await readRecount().catch(() => undefined)
  // None has run yet: there is nothing to tell.
  if (!read?.startedAt) return
  state.value = read
  if (read.running) void take(readRecount)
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
