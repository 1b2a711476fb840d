<script setup lang="ts">
import { readHall } from '@/shared/api/gatherings'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { usePolled } from '@/shared/reading/usePolled'
import Wall from './Wall.vue'

/** The wall, from an officer's own computer. */
const props = defineProps<{ id: string }>()
const { data, refusal } = usePolled(() => readHall(props.id))
</script>

<template>
  <Wall v-if="data" :view="data" :stale="!!refusal" /><StateBlock
    v-else-if="refusal"
    :refusal="refusal"
  /><Loading v-else :rows="6" />
</template>
