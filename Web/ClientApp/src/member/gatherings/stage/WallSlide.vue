<script setup lang="ts">
import { get } from '@/shared/api/http'
import type { HallSlide } from '@/shared/api/schema'
import { stageApi } from './api'
import { keepPages, useFetchAhead, type ReadPage } from './pages'
import SlidePage from './SlidePage.vue'
import { usePageKeys } from './usePageKeys'
import { useTurning } from './useTurning'

/** The page on the hall's screen. On the chair's own computer a remote turns it; a paired screen only shows. */
const props = defineProps<{ id: string; slide: HallSlide; paired?: boolean }>()
const api = stageApi(props.id)
const readPaired: ReadPage = (deck, page, large) =>
  get('/api/hall/decks/{deck}/pages/{page}', { deck, page, large })
const read = keepPages(props.paired ? readPaired : api.page)
const { page, turnTo } = useTurning(() => props.slide, api.show)
if (!props.paired)
  usePageKeys(
    (by) => turnTo(page.value + by),
    () => true,
  )
useFetchAhead(
  read,
  () => props.slide,
  () => true,
  () => 0,
)
</script>

<template>
  <SlidePage :read="read" :deck="slide.deck" :page="page" large />
</template>
