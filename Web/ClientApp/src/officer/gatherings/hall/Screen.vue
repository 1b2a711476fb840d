<script setup lang="ts">
import { ref } from 'vue'
import { get, post } from '@/shared/api/http'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { usePolled } from '@/shared/reading/usePolled'
import Wall from './Wall.vue'

/** The wall, on a computer where nobody signs in. It shows a pairing code before a meeting and again after it. */
const { t } = useFormat()
const wasPaired = ref(false)
const { data, refusal } = usePolled(async () => {
  const screen = await get('/api/hall')
  if (screen.hall) wasPaired.value = true
  else if (!screen.code) await post('/api/hall', {})
  return screen
})
</script>

<template>
  <Wall v-if="data?.hall" :view="data.hall" :stale="!!refusal" paired />
  <div v-else class="pairing">
    <h1>{{ t(wasPaired ? 'hall.pair.ended' : 'hall.pair.title') }}</h1>
    <p v-if="data?.code" class="code" data-testid="pairing-code">
      {{ data.code.slice(0, 4) }} {{ data.code.slice(4) }}
    </p>
    <p class="quiet">{{ t('hall.pair.how') }}</p>
    <RefusalNote :refusal="refusal" />
  </div>
</template>

<style scoped>
.pairing {
  display: grid;
  place-content: center;
  gap: 0.5em;
  min-height: 100dvh;
  padding: 1em;
  font-size: max(1.0625rem, 2vw);
  text-align: center;
}
h1 {
  font-family: var(--song);
  font-size: 1.75em;
}
.code {
  font-size: 12vw;
  font-weight: 600;
  white-space: nowrap;
}
</style>
