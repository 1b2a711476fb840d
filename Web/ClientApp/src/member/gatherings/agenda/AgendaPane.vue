<script setup lang="ts">
import type { RoomView } from '@/member/gatherings/room/useRoom'
import AgendaList from './AgendaList.vue'
import Gists from './Gists.vue'
import Officiants from './Officiants.vue'

/** The agenda beside the conversation, on wide screens. */
const props = defineProps<{ room: RoomView }>()
const { proceedings, brief, isOpen, me, id } = props.room
</script>

<template>
  <section class="stack">
    <h2>{{ $t('agenda.title') }}</h2>
    <Gists v-if="isOpen && proceedings.recorder?.member === me" :gathering="id" :proceedings="proceedings" />
    <AgendaList v-else :proceedings="proceedings" />
    <Officiants :proceedings="proceedings" :summoner="brief?.summoner ?? ''" />
  </section>
</template>

<style scoped>
section {
  margin-top: 20px;
}
h2 {
  font-size: 0.9375rem;
}
</style>
