<script setup lang="ts">
import { computed } from 'vue'
import { useHere } from '@/shared/shell/sitemap'

/** The title of a page of the sitemap: the words of the links to it. Where its tab shows them, only screen readers need it. */
const { here, words } = useHere()
const page = computed(() => here.value?.pages.at(-1))
</script>

<template>
  <h1 v-if="page" :class="{ 'sr-only': here!.pages.length === 1 && !here!.isBelow }">
    {{ words(page.name) }}
  </h1>
</template>
