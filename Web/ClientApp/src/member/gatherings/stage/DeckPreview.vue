<script setup lang="ts">
import { ref } from 'vue'
import type { DeckView } from '@/shared/api/schema'
import type { StageApi } from './api'
import Enlarged from './Enlarged.vue'
import Pager from './Pager.vue'
import { keepPages } from './pages'

/** A lecturer checks how the pages came out before anybody else sees them. */
const props = defineProps<{ api: StageApi; deck: DeckView }>()
const read = keepPages(props.api.page)
const page = ref(1)
const step = (by: number) => (page.value = Math.min(props.deck.pages, Math.max(1, page.value + by)))
</script>

<template>
  <Enlarged :read="read" :deck="deck.id" :page="page" @keydown.left="step(-1)" @keydown.right="step(1)">
    <Pager :page="page" :pages="deck.pages" :last="deck.pages" :is-looking-back="false" @step="step" />
  </Enlarged>
</template>
