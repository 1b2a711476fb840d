<script setup lang="ts">
import { useSession } from '@/shared/stores/session'
import PageTitle from '@/shared/pages/PageTitle.vue'
import AwaitingConfirmation from './AwaitingConfirmation.vue'
import Factors from './Factors.vue'
import Identities from './Identities.vue'
import OwnerChecks from './OwnerChecks.vue'

const session = useSession()
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <template v-if="!session.me?.mustEnrol">
      <AwaitingConfirmation v-if="session.me?.awaitsConfirmation" />
      <OwnerChecks v-else />
    </template>
    <Factors />
    <button v-if="session.me?.mustEnrol" type="button" class="button" @click="session.signOut(false)">
      {{ $t('me.signOut') }}
    </button>
    <Identities v-else />
  </div>
</template>
