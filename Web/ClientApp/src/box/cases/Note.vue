<script setup lang="ts">
import type { Refusal } from '@/shared/api/wire'
import { locale, words } from './words'

/** Why something was refused. The shared note would bring the words of the whole client with it. */
defineProps<{ refusal?: Refusal }>()
</script>

<template>
  <p v-if="refusal" class="fault" role="alert" data-testid="refusal" :data-rule="refusal.rule">
    {{ refusal.rule === 'request.not-found' ? words.unknown : refusal[locale] }}
  </p>
</template>
