<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import { useWords } from '@/shared/i18n'

/** Opens the QR code of an address; code, words and drawing are loaded at the first press. */
defineProps<{ path: string; what: string; kind: 'room' | 'branch' }>()
const QrSheet = defineAsyncComponent(() => import('./QrSheet.vue'))
const open = ref(false)
async function show() {
  await useWords(['data'])
  open.value = true
}
</script>

<template>
  <button type="button" class="button bare slim" data-testid="qr-show" @click="show">
    {{ $t('act.qr') }}
  </button>
  <QrSheet v-if="open" :path="path" :what="what" :line="$t(`data.qr.${kind}`)" @close="open = false" />
</template>
