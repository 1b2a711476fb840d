<script setup lang="ts">
import type { Refusal } from '@/shared/api/wire'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'

/** Stands in for something that has not loaded. */
defineProps<{ refusal?: Refusal }>()
const emit = defineEmits<{ retry: [] }>()
</script>

<template>
  <StateBlock v-if="refusal" :refusal="refusal" retry @retry="emit('retry')" />
  <Loading v-else :rows="6" />
</template>
