<script setup lang="ts">
import { defineAsyncComponent, onMounted, onUnmounted } from 'vue'
import { useRouter } from 'vue-router'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useWords } from '@/shared/i18n'
import { backoff } from '@/shared/live/backoff'
import { useSession } from '@/shared/stores/session'

/** The cached shell started without a network or a hub: nobody knows yet who is signed in. */
const session = useSession()
const router = useRouter()
const Offline = defineAsyncComponent(() =>
  useWords(['study', 'dues']).then(() => import('@/member/now/Offline.vue')),
)
const OfflineDues = defineAsyncComponent(() =>
  useWords(['dues']).then(() => import('@/member/dues/OfflineCard.vue')),
)

async function retry() {
  await session.load().catch(() => undefined)
  const { path, query, hash } = router.currentRoute.value
  if (session.state !== 'unknown') await router.replace({ path, query, hash, force: true })
}

let timer: ReturnType<typeof setTimeout>
function retryLater(attempt: number) {
  if (session.state !== 'unknown') return
  timer = setTimeout(
    () => retry().then(() => retryLater(attempt + 1)),
    backoff(attempt, undefined, Math.random),
  )
}
retryLater(2)
onMounted(() => window.addEventListener('online', retry))
onUnmounted(() => {
  clearTimeout(timer)
  window.removeEventListener('online', retry)
})
</script>

<template>
  <div class="page narrow">
    <Offline v-if="$route.path === '/'" />
    <OfflineDues v-else-if="['/me', '/me/dues'].includes($route.path)" />
    <StateBlock :refusal="session.away" retry @retry="retry" />
  </div>
</template>
