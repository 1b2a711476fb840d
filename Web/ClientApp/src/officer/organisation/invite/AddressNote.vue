<script setup lang="ts">
import type { PublicAddress } from '@/shared/api/schema'

/** Says that a QR code would lead nowhere on a phone, and what to do about it. */
defineProps<{ address: PublicAddress }>()
</script>

<template>
  <div v-if="address.isLocal" class="local small" role="note" data-testid="address-local">
    <p><b>{{ $t('invite.local.title') }}</b></p>
    <p>{{ $t('invite.local.line', { origin: address.origin }) }}</p>
    <p><code>./hub run --listen 0.0.0.0</code></p>
    <p>{{ $t('invite.local.url') }} <code class="flag">--url</code></p>
  </div>
</template>

<style scoped>
.local {
  display: grid;
  gap: 4px;
  padding: 12px 16px;
  border-radius: var(--r-m);
  background: var(--ochre-soft);
  color: var(--ochre);
}
code {
  color: var(--ink);
  user-select: all;
}
.flag {
  white-space: nowrap;
}
</style>
