<script setup lang="ts">
import Lines from '@/officer/supervision/coverage/Lines.vue'
import { get } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import { usePaged } from '@/shared/reading/usePaged'

/** Each grid's card for its volunteers, and how many were found by it. */
const props = defineProps<{ node: string }>()
const { t } = useFormat()
const lines = usePaged((_, after) => get('/api/transfers/pocket/grids', { node: props.node, after }), {
  key: () => props.node,
})
</script>

<template>
  <p class="small quiet">{{ t('transfer.grid.lead') }}</p>
  <Lines :list="lines" :empty="t('transfer.grid.none')">
    <template #default="{ it }">
      <strong>{{ it.name }}</strong>
      <p class="small quiet">{{ t('transfer.grid.found', { n: it.found, waiting: it.waiting }) }}</p>
    </template>
    <template #act="{ it }">
      <RouterLink class="button slim" :to="`/org/grid-card/${it.node}`" data-testid="grid-card">
        {{ t('transfer.grid.card') }}<span class="sr-only">{{ it.name }}</span>
      </RouterLink>
    </template>
  </Lines>
</template>
