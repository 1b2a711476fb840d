<script setup lang="ts">
import type { Refusal } from '@/shared/api/wire'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'

/** Stands above a view while it is missing, or could not be read again. */
defineProps<{ refusal?: Refusal; has: boolean }>()
defineEmits<{ retry: [] }>()
</script>

<template>
  <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="$emit('retry')">
    <p v-if="has" class="small quiet">{{ $t('assessment.stale') }}</p>
  </StateBlock>
  <Loading v-else-if="!has" :rows="4" />
</template>
