<script setup lang="ts">
import { computed, onUnmounted, watch } from 'vue'
import { sharedOrigin } from '@/shared/pages/https'
import QrCode from '@/shared/pages/QrCode.vue'
import Pending from '@/shared/pages/Pending.vue'
import { get } from '@/shared/api/http'
import Countdown from '@/shared/components/Countdown.vue'
import { useFormat } from '@/shared/format/useFormat'
import { serverNow } from '@/shared/live/clock'
import { useReader } from '@/shared/reading/useReader'

/** The check-in code for the hall's screen. It names nobody. */
const REFRESH_MS = 5_000
const props = defineProps<{ id: string }>()
const { t, clock, dayClock } = useFormat()
const { data, refusal, load } = useReader(
  async () => {
    const hall = await get('/api/training/classes/{id}/code', { id: props.id })
    return { ...hall, changesAt: serverNow() + hall.changesIn }
  },
  { key: () => props.id },
)
const address = computed(() => `${sharedOrigin()}/study/classes/${props.id}?code=${data.value?.code}`)

// The interval keeps the count fresh and recovers from a lost connection. The timeout changes the code on the second.
const interval = setInterval(load, REFRESH_MS)
onUnmounted(() => clearInterval(interval))
watch(data, (hall, _, onCleanup) => {
  const timeout = setTimeout(load, hall?.changesIn ?? REFRESH_MS)
  onCleanup(() => clearTimeout(timeout))
})
</script>

<template>
  <div class="hall">
    <Pending v-if="!data || refusal" :refusal="refusal" @retry="load" />
    <template v-else>
      <div class="stack">
        <p class="quiet">{{ data.nodeName }}</p>
        <h1>{{ data.title }}</h1>
        <template v-if="data.halfDay">
          <p class="quiet">{{ dayClock(data.halfDay.startsAt) }}–{{ clock(data.halfDay.endsAt) }}</p>
          <p class="code" data-testid="hall-code">{{ data.code }}</p>
          <p>{{ t('training.hall.how') }}</p>
          <p class="quiet">
            <Countdown v-slot="{ left }" :to="data.changesAt">{{
              t('training.hall.changes', { n: Math.max(0, Math.floor(left / 1000)) })
            }}</Countdown>
            · {{ t('training.hall.count', { n: data.checkedIn }) }}
          </p>
        </template>
        <p v-else>{{ t('training.hall.idle') }}</p>
      </div>
      <QrCode v-if="data.code" class="qr" :address="address" :aria-label="t('act.qr')" />
    </template>
  </div>
</template>

<style scoped>
.hall {
  display: flex;
  flex-wrap: wrap;
  place-content: center;
  align-items: center;
  gap: 4vw;
  min-height: 100dvh;
  padding: 4.2vw;
  font-size: max(1.0625rem, 2vw);
}
.hall > div {
  flex: 1 1 18rem;
}
h1 {
  font-family: var(--song);
  font-size: 1.75em;
}
.code {
  font-size: max(3.25rem, 11vw);
  font-weight: 600;
  letter-spacing: 0.08em;
  line-height: 1.3;
  white-space: nowrap;
}
.qr {
  width: max(15rem, 36vw);
}
</style>
