<script setup lang="ts">
import { useRoute } from 'vue-router'
import Pending from '@/shared/pages/Pending.vue'
import { post } from '@/shared/api/http'
import { usePolledByCode } from '@/shared/reading/usePolled'
import Board from './Board.vue'
import { byLink } from './door'

/** An agency's own days, by its contact's link. */
const { hash } = useRoute()
const door = byLink(hash.slice(1))
const { data, refusal, load } = usePolledByCode(() => post('/api/agency-duty/read', { code: hash.slice(1) }))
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
