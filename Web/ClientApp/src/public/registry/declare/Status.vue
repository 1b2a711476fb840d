<script setup lang="ts">
import type { DeclarationStatus } from '@/member/organisation/rights/api'
import { spaced } from '@/shared/format/number'
import { useFormat } from '@/shared/format/useFormat'
import WaitingRow from '@/shared/pages/WaitingRow.vue'

/** How a declaration stands. */
defineProps<{ status: DeclarationStatus }>()
const { t, dayClock } = useFormat()
</script>

<template>
  <section class="card stack" data-testid="declaration-status" :data-state="status.state">
    <ul v-if="status.state === 'waiting'">
      <WaitingRow :since="status.at" :what="t('declare.states.waiting')">
        <template #line>{{ t('declare.waitsAt', { desk: status.desk }) }}</template>
      </WaitingRow>
    </ul>
    <p v-else class="spread">
      <b>{{ t(`declare.states.${status.state}`) }}</b>
      <span class="small quiet">{{ dayClock(status.at) }}</span>
    </p>
    <p v-if="status.branch">{{ t('declare.into', { branch: status.branch }) }}</p>
    <p v-if="status.answer">{{ status.answer }}</p>
    <slot />
    <template v-if="status.number">
      <p class="small quiet">{{ t('declare.number') }}</p>
      <p class="figure" data-testid="declaration-number">{{ spaced(status.number) }}</p>
      <p class="small">{{ t('declare.first') }}</p>
      <RouterLink class="button primary" to="/sign-in">{{ t('declare.signIn') }}</RouterLink>
    </template>
  </section>
</template>
