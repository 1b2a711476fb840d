<script setup lang="ts">
import type { CertificateInfo } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

defineProps<{ facts: CertificateInfo }>()
const { t, date, say } = useFormat()
</script>

<template>
  <dl class="small" data-testid="certificate-details">
    <dt class="quiet">{{ t('https.names') }}</dt>
    <dd>{{ facts.names.join(', ') }}</dd>
    <dt class="quiet">{{ t('https.issuer') }}</dt>
    <dd>{{ facts.issuer }}</dd>
    <dt class="quiet">{{ t('https.valid') }}</dt>
    <dd>{{ date(facts.validFrom) }} – {{ date(facts.validUntil) }}</dd>
    <dt class="quiet">SHA-256</dt>
    <dd>{{ facts.fingerprint }}</dd>
  </dl>
  <div v-if="facts.warnings.length" class="fault small" role="alert" data-testid="certificate-warnings">
    <p v-for="it in facts.warnings" :key="it.kind">{{ say(it) }}</p>
    <p>{{ t('https.reissue') }}</p>
  </div>
</template>

<style scoped>
dl {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  gap: 8px 16px;
}
dd {
  overflow-wrap: anywhere;
}
</style>
