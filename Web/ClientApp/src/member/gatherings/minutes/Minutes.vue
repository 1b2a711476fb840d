<script setup lang="ts">
import { ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { ReplayLink } from '@/member/gatherings/replay/lazy'
import Pending from '@/shared/pages/Pending.vue'
import { readGathering } from '@/shared/api/gatherings'
import { useFormat } from '@/shared/format/useFormat'
import { useEvent } from '@/shared/live/useEvent'
import { useReader } from '@/shared/reading/useReader'
import MinutesPanel from './MinutesPanel.vue'
import OwnMark from './OwnMark.vue'

const props = defineProps<{ id: string }>()
/** The built-in browsers of these apps have `window.print`, but it does nothing. */
const IN_APP = /MicroMessenger|wxwork|DingTalk|Lark|Feishu|AlipayClient|\bQQ\/|; wv\)/i
const { t } = useFormat()
const router = useRouter()
const { data: brief, refusal, load } = useReader(() => readGathering(props.id), { key: () => props.id })
const cannotPrint = ref(false)
const hasOwnMark = ref(false)

function print() {
  cannotPrint.value = !window.print || IN_APP.test(navigator.userAgent)
  if (!cannotPrint.value) window.print()
}

useEvent('news', (news) => news.gathering.id === props.id && void load())
watch(
  brief,
  (it) =>
    (it?.state === 'cancelled' || it?.state === 'notHeld') &&
    !it.voided &&
    router.replace(`/${it.trial ? 'room' : 'meeting'}/${props.id}`),
)
</script>

<template>
  <div class="page stack">
    <header class="row">
      <h1>{{ t('minutes.title') }}</h1>
      <template v-if="brief">
        <ReplayLink v-if="brief.closedAt && brief.proceedings?.recording" :id="id" />
        <RouterLink class="button soft slim" :to="`/room/${id}`">{{ t('minutes.room') }}</RouterLink>
        <button type="button" class="button soft slim" data-testid="minutes-print" @click="print">
          {{ t('minutes.print') }}
        </button>
      </template>
    </header>
    <p v-if="cannotPrint" class="card" role="alert">{{ t('minutes.useBrowser') }}</p>
    <MinutesPanel v-if="brief" :key="brief.state" :brief="brief" @changed="load" />
    <p v-else-if="hasOwnMark && refusal?.rule === 'request.not-found'" data-testid="minutes-closed">
      {{ t('minutes.own.only') }}
    </p>
    <Pending v-else :refusal="refusal" @retry="load" />
    <OwnMark v-if="brief || refusal" :id="id" :key="brief?.state" :brief="brief" @shown="hasOwnMark = true" />
  </div>
</template>

<style scoped>
h1 {
  flex: 1 0 auto;
}
.page {
  max-width: 1220px;
}
</style>
