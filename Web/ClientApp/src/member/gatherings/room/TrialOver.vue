<script setup lang="ts">
import StateBlock from '@/shared/components/StateBlock.vue'
</script>

<template>
  <StateBlock :title="$t('room.trialOver')" :text="$t('room.trialGone')" data-testid="trial-over">
    <RouterLink class="button slim" to="/">{{ $t('nav.home') }}</RouterLink>
  </StateBlock>
</template>
