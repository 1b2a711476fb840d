<script setup lang="ts">
import { onUnmounted, ref } from 'vue'
import Loading from './Loading.vue'
import StateBlock from './StateBlock.vue'

/** In a room's place until the member is let in. It offers no retry, which would only add to a crowd's load. */
const SAID_MS = 1_500
const isSaid = ref(false)
const timer = setTimeout(() => (isSaid.value = true), SAID_MS)
onUnmounted(() => clearTimeout(timer))
</script>

<template>
  <div aria-live="polite">
    <StateBlock v-if="isSaid" :title="$t('live.waiting')" :text="$t('live.goesOn')" data-testid="waiting"
      ><slot
    /></StateBlock>
    <Loading v-else :rows="6" />
  </div>
</template>
