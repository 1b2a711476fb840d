<script setup lang="ts">
import type { Transfer } from './api'
import { useFormat } from '@/shared/format/useFormat'
import { nameOf } from '@/shared/pages/people'
import StateTag from './StateTag.vue'

/** A case on a list: who, from where to where, who has it and until when. */
defineProps<{ item: Transfer; own?: boolean }>()
const { t, day } = useFormat()
</script>

<template>
  <RouterLink class="row-link" :to="`/transfer/${item.id}`" data-testid="transfer-row" :data-id="item.id">
    <span class="spread">
      <strong>{{
        item.kind === 'unit'
          ? t('transfer.unitTitle', { n: item.count })
          : own
            ? item.targetName
            : nameOf({ member: item.member, name: item.memberName })
      }}</strong>
      <StateTag :item="item" />
    </span>
    <span class="small">{{ item.sourceName || t('transfer.outside') }} → {{ item.targetName }}</span>
    <span v-if="item.deadline" class="small" :class="item.overdue ? 'late' : 'quiet'">
      {{
        t(item.overdue ? 'transfer.lateSince' : 'transfer.until', {
          name: item.deskName,
          t: day(item.deadline - 1),
        })
      }}
      <template v-if="item.aboveName"> · {{ t('transfer.escalated', { name: item.aboveName }) }}</template>
    </span>
    <span v-else class="small quiet">{{ day(item.since) }}</span>
  </RouterLink>
</template>

<style scoped>
.row-link {
  display: grid;
  gap: 4px;
  padding: 2px 0;
  text-decoration: none;
}
.row-link:hover strong {
  text-decoration: underline;
}
.late {
  color: var(--ochre);
  font-weight: 600;
}
</style>
