<script setup lang="ts">
import type { PeerCard } from '@/shared/api/schema'

/** A secretary's card. What meets the reader's own offers and needs is bold. */
defineProps<{ card: PeerCard; matches?: string[] }>()
</script>

<template>
  <div class="small card-text">
    <p class="quiet">{{ $t(`peers.levels.${card.level}`) }} · {{ card.industry }}</p>
    <p v-for="side in (['offers', 'needs'] as const).filter((it) => card[it].length)" :key="side">
      <span class="quiet">{{ $t(`peers.${side}`) }}</span>
      <template v-for="(it, at) in card[side]" :key="it">
        {{ at ? $t('cases.comma') : ''
        }}<component :is="matches?.includes(it) ? 'b' : 'span'">{{ it }}</component>
      </template>
    </p>
  </div>
</template>

<style scoped>
.card-text {
  overflow-wrap: anywhere;
}
</style>
