<script setup lang="ts">
import Icon from '@/shared/components/Icon.vue'
</script>

<template>
  <RouterLink to="/search" class="input quiet" data-testid="search-open"
    ><Icon name="search" />{{ $t('nav.search') }}</RouterLink
  >
</template>

<style scoped>
a {
  display: flex;
  align-items: center;
  gap: 8px;
  text-decoration: none;
}
@media (min-width: 1200px) {
  /* The side bar has it. */
  a {
    display: none;
  }
}
</style>
