<script setup lang="ts">
import { useGet } from '@/shared/reading/useGet'

/** Says who will be able to speak, before anybody is called. */
const { data } = useGet('/api/https')
</script>

<template>
  <p
    v-if="data"
    class="small"
    :class="data.speakers === 'everybody' ? 'quiet' : 'limited'"
    data-testid="who-speaks"
  >
    {{ $t(`secure.who.${data.speakers}`) }}
  </p>
</template>

<style scoped>
.limited {
  color: var(--ochre);
}
</style>
