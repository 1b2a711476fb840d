<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/shared/api/http'

/** Nobody can sign in to an empty hub, so the page says where the way in is. */
const isNeeded = ref(false)
get('/api/setup').then(
  (it) => (isNeeded.value = it.needed),
  () => undefined,
)
</script>

<template>
  <div v-if="isNeeded" role="status" data-testid="not-set-up">
    <b>{{ $t('signIn.empty') }}</b>
    <p class="small">{{ $t('signIn.emptyLine') }}</p>
  </div>
</template>

<style scoped>
div {
  padding: 12px 16px;
  border-radius: var(--r-m);
  background: var(--ochre-soft);
  color: var(--ochre);
}
</style>
