<script setup lang="ts">
import type { Card } from './api'
import { useFormat } from '@/shared/format/useFormat'
import { nameOf } from '@/shared/pages/people'

/** An activity card on a list. */
defineProps<{ item: Card }>()
const { t, date } = useFormat()
</script>

<template>
  <RouterLink class="row-link" :to="`/card/${item.id}`" data-testid="card-row" :data-id="item.id">
    <span class="spread">
      <strong>{{
        item.as === 'member' ? item.hostName : nameOf({ member: item.member, name: item.memberName })
      }}</strong>
      <span class="tag" :class="{ pine: item.state === 'running', ink: item.state === 'requested' }">{{
        t(`transfer.card.${item.state}`)
      }}</span>
    </span>
    <span class="small quiet">
      {{ item.homeName }} → {{ item.hostName }} · {{ t('transfer.cardUntil', { t: date(item.until - 1) }) }}
    </span>
  </RouterLink>
</template>

<style scoped>
.row-link {
  display: grid;
  gap: 4px;
  text-decoration: none;
}
.row-link:hover strong {
  text-decoration: underline;
}
</style>
