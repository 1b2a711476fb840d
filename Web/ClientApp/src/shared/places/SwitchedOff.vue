<script setup lang="ts">
import StateBlock from '@/shared/components/StateBlock.vue'
import { useSession } from '@/shared/stores/session'

/** Stands for a page of a part that is switched off: old messages and bookmarks still lead there. */
const session = useSession()
</script>

<template>
  <div class="page narrow stack" data-testid="switched-off">
    <h1>{{ $t('common.off') }}</h1>
    <StateBlock class="card" :text="$t('common.offLine')">
      <RouterLink v-if="session.me?.operator" class="button slim" to="/org/settings">{{
        $t('common.switchOn')
      }}</RouterLink>
      <RouterLink v-else class="button slim" to="/">{{ $t('nav.home') }}</RouterLink>
    </StateBlock>
  </div>
</template>
