<script setup lang="ts">
import { onUnmounted } from 'vue'
import { get } from '@/shared/api/http'
import Loading from '@/shared/components/Loading.vue'
import Sheet from '@/shared/components/Sheet.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useReader } from '@/shared/reading/useReader'
import { usePrefs } from '@/shared/stores/prefs'
import BrowserWarning from './BrowserWarning.vue'
import { isInMessenger, linkTo, offerCode } from './handOver'

/** Says what the browser will ask, and leads to the secure address. */
const props = defineProps<{ to: string; guestOf?: string }>()
const emit = defineEmits<{ close: [] }>()
/** A code lasts five minutes, and most of them are left for the way. */
const RENEW_MS = 60_000
const { locale, largeType } = usePrefs()
const inMessenger = isInMessenger()
const { data, refusal, load } = useReader(
  async () => {
    const { secureOrigin } = await get('/api/https')
    if (!secureOrigin) return {}
    const { code } = await offerCode(props.guestOf)
    // A messenger hands the browser the address of the page that it shows, and it can show plain HTTP only.
    const origin = inMessenger ? location.origin : secureOrigin
    return { link: linkTo(origin, { code, to: props.to, guestOf: props.guestOf ?? '', locale, largeType }) }
  },
  { key: () => [props.guestOf, props.to] },
)
const renewal = setInterval(load, RENEW_MS)
onUnmounted(() => clearInterval(renewal))
</script>

<template>
  <Sheet :title="$t('secure.title')" @close="emit('close')">
    <template v-if="refusal">
      <StateBlock :refusal="refusal" retry @retry="load" />
      <!-- Once a certificate is uploaded, a page on plain HTTP is redirected at every request, which looks like no network. -->
      <p v-if="refusal.rule.startsWith('client.')" class="small">{{ $t('secure.reload') }}</p>
    </template>
    <template v-else-if="data?.link">
      <p v-if="inMessenger">{{ $t('secure.messenger') }}</p>
      <BrowserWarning v-else />
      <a class="button primary" :href="data.link" data-testid="speak-securely-go">
        {{ $t(inMessenger ? 'secure.toBrowser' : 'secure.go') }}
      </a>
    </template>
    <p v-else-if="data" data-testid="speak-securely-none">{{ $t('secure.none') }}</p>
    <Loading v-else :rows="4" />
    <button type="button" class="button soft" @click="emit('close')">{{ $t('secure.stay') }}</button>
  </Sheet>
</template>
