<script setup lang="ts" generic="T">
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import type { useKeptList } from './useKeptList'

/** The time of the list below, and why there is no newer one. */
const props = defineProps<{ list: ReturnType<typeof useKeptList<T>> }>()
const { t, clock } = useFormat()
const { items, refusal, readAt } = props.list
</script>

<template>
  <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="list.load" />
  <p v-if="items?.length && readAt" class="tiny quiet">{{ t('cases.asOf', { t: clock(readAt) }) }}</p>
</template>
