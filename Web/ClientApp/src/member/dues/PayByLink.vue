<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { DuesReceipt } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useSubmit } from '@/shared/components/useSubmit'
import BigAmount from './BigAmount.vue'
import ChannelPicker from './ChannelPicker.vue'
import Loaded from './Loaded.vue'
import { useMoney } from './money'
import { figuresOf } from './useFigures'

/** A relative's page. The provider sends them back here without the token. */
const { t, amount } = useMoney()
const token = location.hash.slice(1)
const channel = ref<DuesReceipt['channel']>()
const link = figuresOf(() => post('/api/dues/link', { token }))
if (token) void link.load().then(() => (channel.value = link.data?.channels[0]))
const { busy, refusal, submit } = useSubmit(async () => {
  const { url } = await post('/api/dues/link/orders', { token, channel: channel.value, fen: link.data?.fen })
  location.assign(url ?? '/pay')
})
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ t('dues.linkTitle') }}</h1>
    <p v-if="!token">{{ t('dues.linkBack') }}</p>
    <Loaded v-else v-slot="{ data }" :figures="link">
      <form class="card main stack" @submit.prevent="submit">
        <p class="quiet">{{ t('dues.linkFor', { name: data.surname }) }}</p>
        <BigAmount :fen="data.fen" />
        <ChannelPicker v-model="channel" :channels="data.channels" :simulated="data.simulated" />
        <RefusalNote :refusal="refusal" />
        <button class="button primary" :aria-busy="busy">
          {{ t('dues.payAmount', { amount: amount(data.fen) }) }}
        </button>
      </form>
    </Loaded>
  </div>
</template>
