<script setup lang="ts">
import { ref } from 'vue'
import type { HttpsState } from '@/shared/api/schema'
import { takesUpload, type CertificateApi } from './api'
import UploadSheet from './UploadSheet.vue'

/** Who can speak with the certificate that the hub has, and the way to another. */
defineProps<{ api: CertificateApi; state: HttpsState }>()
const BROWSERS = ['chrome', 'safari', 'firefox']
const isUploading = ref(false)
</script>

<template>
  <section class="card stack">
    <h2>{{ $t('https.who') }}</h2>
    <p data-testid="who-speaks">{{ $t(`secure.who.${state.https.speakers}`) }}</p>
    <ul v-if="state.https.speakers === 'everybodyAfterWarning'" class="small" data-testid="phone-warning">
      <li v-for="browser in BROWSERS" :key="browser">{{ $t(`secure.browsers.${browser}`) }}</li>
    </ul>
    <p class="small quiet">{{ $t(`https.sources.${state.source}`) }}</p>
    <slot />
    <p v-if="takesUpload(state)">
      <button type="button" class="button slim" data-testid="certificate-upload" @click="isUploading = true">
        {{ $t(state.source === 'uploaded' ? 'https.replace' : 'https.upload') }}
      </button>
    </p>
    <UploadSheet v-if="isUploading" :api="api" @close="isUploading = false" />
  </section>
</template>
