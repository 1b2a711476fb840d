<script setup lang="ts">
import type { CertificateState } from '@/shared/api/schema'

defineProps<{ state: CertificateState }>()
</script>

<template>
  <span class="tag" :class="state === 'valid' ? 'pine' : 'ochre'" data-testid="certificate-state">{{
    $t(`training.certificate.${state}`)
  }}</span>
</template>
