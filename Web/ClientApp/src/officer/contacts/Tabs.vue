<script setup lang="ts">
import { useSession } from '@/shared/stores/session'

const session = useSession()
</script>

<template>
  <nav v-if="session.governs" class="row" :aria-label="$t('contacts.title')">
    <RouterLink
      v-for="it in ['contracts', 'attestations', 'selections']"
      :key="it"
      class="button slim"
      :to="`/org/${it}`"
      :data-testid="`tab-${it}`"
      >{{ $t(`contacts.${it}.tab`) }}</RouterLink
    >
  </nav>
</template>

<style scoped>
[aria-current] {
  background: var(--ink);
  color: var(--surface);
}
</style>
