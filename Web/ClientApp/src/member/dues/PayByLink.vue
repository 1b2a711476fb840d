<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { post } from '@/shared/api/http'
import { useForm } from '@/shared/forms/useForm'
import { sharedOrigin } from '@/shared/pages/https'
import type { Checkout, DuesReceipt } from '@/shared/api/schema'
import { copyText } from '@/shared/components/copy'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { tabStorage } from '@/shared/storage'
import BigAmount from './BigAmount.vue'
import ChannelPicker from './ChannelPicker.vue'
import { leaveFor, order, resultOf } from './checkout'
import Loaded from './Loaded.vue'
import { useMoney } from './money'
import ScanToPay from './ScanToPay.vue'
import { figuresOf } from './useFigures'
import { useProgress } from './useProgress'

/** A relative's page. The provider sends them back with the order and without the token, so the tab keeps that. */
const TOKEN = 'hub.pay.token'
const { t, amount } = useMoney()
const [route, router] = [useRoute(), useRouter()]
const orderId = computed(() => (typeof route.query.order === 'string' ? route.query.order : undefined))
const token = location.hash.slice(1) || (orderId.value && tabStorage.getItem(TOKEN)) || ''
const state = useProgress(() => orderId.value)
const channel = ref<DuesReceipt['channel']>()
const scan = ref<Checkout>()
const copied = ref(false)
const link = figuresOf(() => post('/api/dues/link', { token }), { when: () => false })
if (token) void link.load().then(() => (channel.value = link.data?.channels[0]))
// A link that has been paid is refused, which must not be said before it is known who paid it.
const showsForm = computed(
  () => token && state.value !== 'paid' && (!orderId.value || (state.value && link.data)),
)

const showResult = (id: string) => router.replace(resultOf({ link: { token } }, id))
const copy = () => copyText(`${sharedOrigin()}/pay#${token}`).then(() => (copied.value = true))
const { busy, refusal, submit, attach } = useForm(async () => {
  const wish = { link: { token, channel: channel.value, fen: link.data?.fen } }
  const checkout = await order(wish)
  tabStorage.setItem(TOKEN, token)
  if (checkout.qrCode) scan.value = checkout
  else if (!leaveFor(checkout, wish)) await showResult(checkout.id)
})
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ t('dues.linkTitle') }}</h1>
    <p
      v-if="state && state !== 'unknown' && (state === 'paid' || !scan)"
      class="card"
      role="status"
      data-testid="link-state"
      :data-state="state"
    >
      {{ t(`dues.linkStates.${state}`) }}
    </p>
    <p v-else-if="!showsForm">{{ t('dues.linkBack') }}</p>
    <Loaded v-if="showsForm" v-slot="{ data }" :figures="link">
      <ScanToPay
        v-if="scan?.qrCode"
        class="card main"
        :order="scan.id"
        :code="scan.qrCode"
        :fen="data.fen"
        :channel="channel"
        @paid="showResult(scan.id)"
        @back="scan = undefined"
      />
      <form v-else :ref="attach" class="card main stack" @submit.prevent="submit">
        <p class="quiet">{{ t('dues.linkFor', { name: data.surname }) }}</p>
        <BigAmount :fen="data.fen" />
        <ChannelPicker v-model="channel" :channels="data.channels" :simulated="data.simulated" />
        <RefusalNote :refusal="refusal" />
        <button v-if="refusal?.rule === 'dues.device'" type="button" class="button" @click="copy">
          {{ copied ? t('dues.copied') : t('dues.copy') }}
        </button>
        <button class="button primary" :aria-busy="busy" data-testid="link-pay">
          {{ t('dues.payAmount', { amount: amount(data.fen) }) }}
        </button>
      </form>
    </Loaded>
  </div>
</template>
