<script setup lang="ts">
import { spaced } from '@/shared/format/number'

/** For somebody who cannot sign in by phone, and has never been told their number. */
defineProps<{ number: string }>()
</script>

<template>
  <div class="number" data-testid="own-number">
    <p>{{ $t('join.byNumber') }}</p>
    <b>{{ spaced(number) }}</b>
  </div>
</template>

<style scoped>
.number {
  padding: 12px 16px;
  border-radius: var(--r-m);
  background: var(--ochre-soft);
}
</style>
