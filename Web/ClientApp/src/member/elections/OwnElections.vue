<script setup lang="ts">
import { useSession } from '@/shared/stores/session'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Overview from './Overview.vue'

const session = useSession()
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <Overview v-if="session.me" :node="session.me.branch" />
  </div>
</template>
