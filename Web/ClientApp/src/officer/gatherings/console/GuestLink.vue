<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { Brief } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useWords } from '@/shared/i18n'

/** The link by which guests enter. Asking again while it is shown replaces it. */
const props = defineProps<{ brief: Brief }>()
const QrSheet = defineAsyncComponent(() => import('@/member/registry/data/QrSheet.vue'))
const code = ref('')
const { busy, refusal, submit } = useCommand(async () => {
  await useWords(['data'])
  code.value = (
    await post('/api/gatherings/{id}/guest-link', { renew: !!code.value }, { id: props.brief.id })
  ).code
})
</script>

<template>
  <button type="button" class="button slim" :aria-busy="busy" data-testid="guest-link" @click="submit">
    {{ $t('console.guestLink') }}
  </button>
  <QrSheet
    v-if="code"
    :path="`/guest/${brief.id}?code=${code}`"
    :what="brief.topic"
    :line="$t('console.guestLine')"
    @close="code = ''"
  >
    <RefusalNote :refusal="refusal" />
    <button type="button" class="button wide" :aria-busy="busy" @click="submit">
      {{ $t('console.guestRenew') }}
    </button>
  </QrSheet>
  <RefusalNote v-else :refusal="refusal" />
</template>
