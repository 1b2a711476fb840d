<script setup lang="ts">
import { useSession } from '@/shared/stores/session'
import Overview from './Overview.vue'

const session = useSession()
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ $t('elections.title') }}</h1>
    <Overview v-if="session.me" :node="session.me.node" />
  </div>
</template>
