<script setup lang="ts">
import { onMounted, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { keepDetour, order, resultOf, takeDetour } from './checkout'
import { openCashier, type CashierEnd } from './weChatBridge'

/**
 * 微信 sends the payer here with the code that says who pays. The page lies at the site's root, so one 支付授权目录
 * serves members and relatives.
 */
const [{ query }, router] = [useRoute(), useRouter()]
const detour = takeDetour()
const end = ref<CashierEnd>(detour ? 'ok' : 'fail')
const { refusal, submit } = useCommand(async () => {
  if (!detour) return
  // After a reload the code is used up, and only the order's fate is left to show.
  if (!detour.order && query.state === detour.state && typeof query.code === 'string') {
    const checkout = await order(detour.wish, query.code)
    detour.order = checkout.id
    keepDetour(detour)
    if (checkout.weChat) end.value = await openCashier(checkout.weChat)
    takeDetour()
  }
  if (end.value === 'ok') await router.replace(resultOf(detour.wish, detour.order))
})
onMounted(submit)
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ $t('dues.channels.weChat') }}</h1>
    <RefusalNote v-if="refusal" :refusal="refusal" />
    <p v-else-if="end === 'cancel'" role="status">{{ $t('dues.weChatCancelled') }}</p>
    <p v-else-if="end === 'fail'" role="alert">{{ $t(detour ? 'dues.weChatFailed' : 'dues.startAgain') }}</p>
    <p v-else role="status">{{ $t('dues.weChatOpening') }}</p>
    <RouterLink
      v-if="detour && (refusal || end !== 'ok')"
      class="button"
      :to="resultOf(detour.wish, detour.order)"
      replace
    >
      {{ $t('dues.payBack') }}
    </RouterLink>
  </div>
</template>
