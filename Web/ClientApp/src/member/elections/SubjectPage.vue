<script setup lang="ts" generic="T extends { nodeName: string }">
import { isLasting } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'

/** The page of one election or evaluation. What was read stays visible through a passing error. */
defineProps<{ data?: T; refusal?: Refusal; title: (data: T) => string }>()
const emit = defineEmits<{ retry: [] }>()
</script>

<template>
  <div class="page narrow stack">
    <StateBlock
      v-if="refusal && (!data || isLasting(refusal))"
      :refusal="refusal"
      retry
      @retry="emit('retry')"
    />
    <Loading v-else-if="!data" />
    <template v-else>
      <header>
        <p class="small quiet">{{ data.nodeName }}</p>
        <h1>{{ title(data) }}</h1>
      </header>
      <slot :view="data" />
    </template>
  </div>
</template>
