<script setup lang="ts">
import { ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import type { Workbox } from 'workbox-window'

let worker: Workbox | undefined
const waiting = ref(false)

const route = useRoute()

async function register() {
  // A new worker fetches hundreds of files. Thousands who have just tapped a summons must not all do that now.
  if (!navigator.serviceWorker.controller && location.pathname.startsWith('/room/'))
    await new Promise((resolve) => {
      setTimeout(resolve, 60_000 * (1 + 9 * Math.random()))
      watch(route, () => route.path.startsWith('/room/') || resolve(0))
    })
  // Under the self-made certificate a browser refuses the worker, and reports an error.
  if (location.protocol === 'https:' && !navigator.serviceWorker.controller) {
    const { httpsKnown, isSelfMade } = await import('@/shared/pages/https')
    await httpsKnown
    if (isSelfMade()) return
  }
  const { Workbox } = await import('workbox-window')
  worker = new Workbox('/sw.js')
  worker.addEventListener('waiting', () => (waiting.value = true))
  worker.addEventListener('controlling', () => waiting.value && location.reload())
  await worker.register()
}
// Without a worker, the app only needs the network.
if (import.meta.env.PROD && 'serviceWorker' in navigator) register().catch(() => undefined)
</script>

<template>
  <p v-if="waiting" class="spread" role="status">
    {{ $t('common.update') }}
    <button type="button" class="button slim" @click="worker?.messageSkipWaiting()">
      {{ $t('common.updateNow') }}
    </button>
  </p>
</template>

<style scoped>
p {
  padding: 8px 16px;
  background: var(--sunken);
}
</style>
