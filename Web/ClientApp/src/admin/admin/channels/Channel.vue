<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { canPush, subscribe } from '@/member/notifications/notices/push'
import { get, post } from '@/shared/api/http'
import type { ChannelFigures, TestMessageResult } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'

/** How one channel does, and a message to oneself to see it. The address is kept for alarms. */
const props = defineProps<{ figures: ChannelFigures; address: string }>()
const emit = defineEmits<{ change: [] }>()
const { t, say, count, dayClock } = useFormat()
const channel = computed(() => props.figures.channel)
const typed = ref(props.address)
const removes = computed(() => props.address !== '' && typed.value === '')
const trial = shallowRef<TestMessageResult>()
const { busy, refusal, submit, attach } = useForm(async () => {
  trial.value = undefined
  if (channel.value === 'webPush') return tryHere()
  if (typed.value !== props.address)
    await post('/api/admin/channels/address', { channel: channel.value, address: typed.value })
  if (typed.value) trial.value = await post('/api/admin/channels/try', { channel: channel.value })
  emit('change')
})
const declined = ref(false)
async function tryHere() {
  const browser = canPush() && (await subscribe(() => get('/api/admin/channels/push')).catch(() => undefined))
  declined.value = !browser
  if (browser) trial.value = await post('/api/admin/channels/try', { channel: 'webPush', browser })
}
function plain(why: string | null | undefined) {
  const [code] = (why ?? '').match(/^(HTTP )?\S+/) ?? []
  if (!code) return ''
  return code === 'restored' ? t('channels.restored') : t('channels.code', { code })
}
</script>

<template>
  <section class="card stack" :data-testid="`channel-${channel}`">
    <div class="spread">
      <h2>{{ t(`notices.way.${channel}`) }}</h2>
      <span class="small quiet">{{ t('channels.tried', { n: count(figures.tried) }) }}</span>
    </div>
    <p v-if="figures.callsThisMonth != null" class="small quiet" data-testid="calls-this-month">
      {{ t('channels.metered', { n: count(figures.callsThisMonth) }) }}
    </p>
    <p v-if="figures.failedAt" class="small late">
      {{ t('channels.failed', { n: count(figures.failed), at: dayClock(figures.failedAt) }) }}
      {{ plain(figures.why) }}
    </p>
    <form :ref="attach" @submit.prevent="submit">
      <p v-if="channel === 'webPush'" class="field small quiet" aria-live="polite">
        {{ t(declined ? 'channels.declined' : 'channels.push') }}
      </p>
      <Field
        v-else
        v-model.trim="typed"
        :label="t(`channels.mine.${channel}`)"
        :optional="!!address"
        :testid="`address-${channel}`"
      />
      <button class="button" :aria-busy="busy" :data-testid="`try-${channel}`">
        {{ t(removes ? 'channels.remove' : 'channels.try') }}
      </button>
    </form>
    <p v-if="trial" role="status" data-testid="trial">
      {{ t(`channels.trial.${trial.error?.kind === 'lasting' ? 'lasting' : (trial.missed ?? 'sent')}`) }}
      {{ plain(trial.why) }} {{ trial.error && say(trial.error) }}
    </p>
    <RefusalNote :refusal="refusal" />
  </section>
</template>

<style scoped>
form {
  display: flex;
  flex-wrap: wrap;
  align-items: end;
  gap: 10px;
}
.field {
  flex: 1 1 10rem;
}
p.field {
  max-width: none;
  align-self: center;
}
.late {
  color: var(--ochre);
}
</style>
