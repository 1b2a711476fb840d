<script setup lang="ts">
import { computed, onMounted, onUnmounted, watch } from 'vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useReader } from '@/shared/reading/useReader'
import { answerCensus, readOwnCensuses, type OwnCensus } from './api'
import { tellRead } from '@/shared/api/own'
import type { Relation } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useWords } from '@/shared/i18n'
import { RELATIONS } from './sums'
import { useSaved } from '@/member/now/saved'

/** A census that asks me: one tap answers it, another tap changes the answer while it runs. Silent where there is none. */
const { t, dayClock } = useFormat()
const { data } = useReader(async () => {
  const found = await readOwnCensuses()
  if (found.length) await useWords(['census'])
  return found
})
const asked = computed(() => data.value ?? [])
watch(data, look)
/** Seen here, no phone rings for it. Nobody sees a hidden page. */
function look() {
  if (document.visibilityState === 'hidden') return
  for (const it of asked.value.filter((it) => it.new)) {
    it.new = false
    tellRead(it.census.id).catch(() => (it.new = true))
  }
}
onMounted(() => document.addEventListener('visibilitychange', look))
onUnmounted(() => document.removeEventListener('visibilitychange', look))
const {
  busy,
  refusal,
  submit: answer,
} = useCommand(async (it: OwnCensus, relation: Relation) => {
  const done = await answerCensus(it.census.id, relation)
  data.value = asked.value.map((other) => (other.census.id === done.census.id ? done : other))
})
useSaved('census', () => asked.value.map((it) => ({ what: it.census.title, line: it.nodeName })))
</script>

<template>
  <section v-for="it in asked" :key="it.census.id" class="card stack" data-testid="census-card">
    <div>
      <p class="small quiet">
        {{ it.nodeName }} · {{ t('census.until', { at: dayClock(it.census.closesAt) }) }}
      </p>
      <h2>{{ it.census.title }}</h2>
    </div>
    <p>{{ t('census.question') }}</p>
    <div class="choices" role="group" :aria-label="t('census.question')">
      <button
        v-for="relation in RELATIONS"
        :key="relation"
        type="button"
        class="button slim"
        :aria-pressed="it.answer === relation"
        :disabled="busy"
        :data-testid="`census-answer-${relation}`"
        @click="answer(it, relation)"
      >
        {{ t(`census.mine.${relation}`) }}
      </button>
    </div>
    <p class="small quiet" aria-live="polite" data-testid="census-mine">
      {{ t(it.answer ? 'census.thanks' : 'census.oneTap') }}
    </p>
    <RefusalNote v-if="refusal" :refusal="refusal" />
  </section>
</template>
