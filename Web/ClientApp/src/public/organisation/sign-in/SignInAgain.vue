<script setup lang="ts">
import { defineAsyncComponent, onUnmounted, ref } from 'vue'
import { useRoute } from 'vue-router'
import { useSession } from '@/shared/stores/session'

/** Signs in without leaving the address, so that the page that is held keeps what was typed. */
const SignIn = defineAsyncComponent(() => import('./SignIn.vue'))
const SecondStep = defineAsyncComponent(() => import('../factor/SecondStep.vue'))
const { fullPath } = useRoute()
const session = useSession()
const needsSecondStep = ref(false)

// Signing in through the company leaves the page, so that is done in another tab.
const look = () => void (document.hidden || session.load().catch(() => undefined))
document.addEventListener('visibilitychange', look)
onUnmounted(() => document.removeEventListener('visibilitychange', look))
</script>

<template>
  <SecondStep v-if="needsSecondStep" :stays-at="fullPath" @back="needsSecondStep = false" />
  <SignIn v-else :stays-at="fullPath" @second-step="needsSecondStep = true">
    <p role="status" data-testid="text-held">
      {{ $t('saving.held') }}
      <a class="link" href="/sign-in" target="_blank" rel="noopener">{{ $t('saving.otherWays') }}</a>
    </p>
  </SignIn>
</template>
