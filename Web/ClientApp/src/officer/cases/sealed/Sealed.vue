<script setup lang="ts">
import Desk from './Desk.vue'
import Gate from './Gate.vue'
import { useKey } from './useKey'

/** 举报办理. Locking takes the desk out of the page, with everything that it had read. */
const { token, ask, lock, isQuiet } = useKey()
</script>

<template>
  <Desk v-if="token" :ask="ask" :is-quiet="isQuiet" @lock="lock" />
  <Gate v-else :ask="ask" @open="token = $event" />
</template>
