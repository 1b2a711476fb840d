<script setup lang="ts">
import type { SuggestedInRound } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { useSession } from '@/shared/stores/session'
import SettleButton from './SettleButton.vue'

/** On the page of a suggestion that was promised in a round. */
defineProps<{ promise: SuggestedInRound }>()
const emit = defineEmits<{ changed: [] }>()
const { t } = useFormat()
const session = useSession()
</script>

<template>
  <section class="card stack" data-testid="case-promise">
    <p>{{ t('rounds.settle.fromRound') }}</p>
    <div class="row">
      <SettleButton
        v-if="promise.reply.owner?.member === session.me?.member"
        v-bind="promise"
        @done="emit('changed')"
      />
      <RouterLink class="link small" :to="`/discussion/${promise.gathering}`">{{
        t('rounds.toPage')
      }}</RouterLink>
    </div>
  </section>
</template>
