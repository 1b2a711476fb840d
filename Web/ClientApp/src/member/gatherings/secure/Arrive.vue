<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import { get } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import CopyField from '@/shared/components/CopyField.vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { usePrefs } from '@/shared/stores/prefs'
import { useSession } from '@/shared/stores/session'
import BrowserWarning from './BrowserWarning.vue'
import { isInMessenger, linkTo, readLink, takeCode } from './handOver'

/** On the way to the secure address. In a messenger it waits to be opened in a browser; there it signs in and moves on. */
const prefs = usePrefs()
const session = useSession()
const link = location.href
const handOver = readLink(location.hash)
const destination = location.origin + handOver.to
const waits = ref(false)

async function arrive() {
  prefs.largeType = handOver.largeType
  await prefs.speak(handOver.locale)
  try {
    await takeCode(handOver)
  } catch (error) {
    // The same browser needs no code, and a guest's page asks by itself for what is missing.
    const goesOn = session.state === 'in' || handOver.guestOf
    if (!goesOn || refusalOf(error).rule !== 'hand-over.spent') throw error
  }
}

const { refusal, submit } = useCommand(async () => {
  if (location.protocol === 'https:') {
    if (handOver.code) await arrive()
    return location.replace(destination)
  }
  waits.value = isInMessenger()
  if (waits.value) return
  const { secureOrigin } = await get('/api/https')
  location.replace(secureOrigin ? linkTo(secureOrigin, handOver) : destination)
})
const isFinal = computed(() => refusal.value?.rule.startsWith('hand-over.'))
onMounted(submit)
</script>

<template>
  <div class="page stack">
    <h1>{{ $t(waits ? 'secure.toBrowser' : 'secure.go') }}</h1>
    <template v-if="waits">
      <p class="card" data-testid="secure-menu"><b>{{ $t('secure.menu') }}</b></p>
      <BrowserWarning />
      <CopyField :label="$t('secure.copy')" :text="link" />
      <p class="small quiet">{{ $t('secure.private') }}</p>
      <a class="button" :href="destination">{{ $t('secure.stay') }}</a>
    </template>
    <template v-else-if="refusal">
      <RefusalNote :refusal="refusal" />
      <a v-if="isFinal" class="button" :href="destination" data-testid="secure-onwards">{{
        $t('secure.onwards')
      }}</a>
      <button v-else type="button" class="button" @click="submit">{{ $t('act.retry') }}</button>
    </template>
    <Loading v-else :rows="3" />
  </div>
</template>

<style scoped>
.page {
  max-width: 32rem;
}
</style>
