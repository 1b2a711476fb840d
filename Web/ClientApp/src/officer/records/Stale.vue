<script setup lang="ts">
import { isLasting } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Why a page has nothing to show yet, or that what it shows is older than it should be. */
defineProps<{ asOf?: number; refusal?: Refusal }>()
const emit = defineEmits<{ retry: [] }>()
const { t, dayClock } = useFormat()
</script>

<template>
  <StateBlock
    v-if="refusal"
    class="card"
    :title="asOf && !isLasting(refusal) ? t('records.stillValid', { at: dayClock(asOf) }) : undefined"
    :refusal="refusal"
    retry
    @retry="emit('retry')"
  />
  <Loading v-else-if="!asOf" :rows="6" />
</template>
