<script setup lang="ts">
import { onUnmounted } from 'vue'
import { useRoute } from 'vue-router'
import Pending from '@/member/training/Pending.vue'
import { post } from '@/shared/api/http'
import { useLoaded } from '@/shared/pages/useLoaded'
import Board from './Board.vue'
import { byLink } from './door'

/** An agency's own days, by its contact's link. Without a live connection it asks again, within the tries that an address has. */
const AGAIN_MS = 10_000
const { hash } = useRoute()
const door = byLink(hash.slice(1))
const { data, refusal, load } = useLoaded(() => post('/api/agency-duty/read', { code: hash.slice(1) }))
const timer = setInterval(() => document.hidden || load(), AGAIN_MS)
onUnmounted(() => clearInterval(timer))
</script>

<template>
  <div class="page narrow stack">
    <RouterLink class="link small" :to="{ path: '/services/agency', hash }">{{
      $t('rota.toParts')
    }}</RouterLink>
    <h1>{{ [data?.agencies[0]?.name, $t('rota.title')].filter(Boolean).join(' · ') }}</h1>
    <Pending v-if="!data || refusal?.rule === 'request.not-found'" :refusal="refusal" @retry="load" />
    <Board v-else :board="data" :door="door" :reload="load" />
  </div>
</template>
