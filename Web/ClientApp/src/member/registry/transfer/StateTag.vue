<script setup lang="ts">
import { computed } from 'vue'
import type { Transfer } from './api'
import { useFormat } from '@/shared/format/useFormat'
import { isClosed } from './stages'

/** Where a case stands, in one word, and whether its step is late. */
const props = defineProps<{ item: Transfer }>()
const { t } = useFormat()
const tone = computed(() =>
  props.item.state === 'filed' || props.item.state === 'targetBranchAccepted'
    ? 'pine'
    : props.item.overdue && !isClosed(props.item.state)
      ? 'ochre'
      : isClosed(props.item.state)
        ? ''
        : 'ink',
)
</script>

<template>
  <span class="tag" :class="tone" data-testid="transfer-state" :data-state="item.state">{{
    t(`transfer.state.${item.state}`)
  }}</span>
</template>
