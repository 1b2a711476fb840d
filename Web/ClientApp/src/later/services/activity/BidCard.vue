<script setup lang="ts">
import type { BidCriterion, BidView } from '@/shared/api/schema'

defineProps<{ bid: BidView; criteria: BidCriterion[] }>()
</script>

<template>
  <li class="stack" data-testid="bid">
    <div class="spread">
      <h3>{{ bid.name }}</h3>
      <span v-if="bid.total !== undefined" class="figure" data-testid="bid-total">{{
        bid.total.toFixed(2)
      }}</span>
    </div>
    <p class="text">{{ bid.text }}</p>
    <dl v-if="bid.marks" class="small">
      <div v-for="(it, nth) in criteria" :key="nth" class="spread">
        <dt class="quiet">{{ it.name }}</dt>
        <dd>{{ bid.marks[nth]?.join(' · ') }}</dd>
      </div>
    </dl>
    <p v-if="bid.standing" class="small quiet">
      {{ $t('activity.bid.standing', { n: bid.standing }) }}
      <template v-if="bid.lot"> · {{ $t('activity.bid.lot', { n: bid.lot }) }}</template>
    </p>
    <p v-if="bid.own" class="small quiet">{{ $t('activity.bid.own', { marks: bid.own.join(' · ') }) }}</p>
    <slot />
  </li>
</template>

<style scoped>
.text {
  white-space: pre-line;
}
</style>
