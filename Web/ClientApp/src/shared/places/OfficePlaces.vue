<script setup lang="ts">
import { useBar } from '@/shared/shell/bar'
import BarLink from '@/shared/shell/BarLink.vue'

/** An officer's places on Today, where there is no side bar to hold them. */
const { ofOffice } = useBar()
</script>

<template>
  <nav class="card" :aria-label="$t('nav.office')">
    <BarLink v-for="it in ofOffice" :key="it.key" :entry="it" :testid="`now-${it.key}`" />
  </nav>
</template>

<style scoped>
nav {
  display: flex;
  flex-wrap: wrap;
  padding: 2px 4px;
}
nav > a {
  flex-basis: auto;
  min-width: 44px;
  padding-inline: 2px;
  white-space: nowrap;
  color: var(--ink);
}
@media (min-width: 768px) {
  nav {
    display: none;
  }
}
</style>
