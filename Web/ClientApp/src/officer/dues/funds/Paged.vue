<script setup lang="ts" generic="T">
import { ref, watch } from 'vue'
import Loaded from '@/member/dues/Loaded.vue'
import { useFigures } from '@/member/dues/useFigures'
import Pager from './Pager.vue'

/** A live list that the hub sends fifty lines at a time. It starts over when `filter` changes. */
const props = defineProps<{
  read: (page: number) => Promise<{ items: T[]; next?: number }>
  filter?: string
}>()
const page = ref(0)
watch(
  () => props.filter,
  () => (page.value = 0),
)
const list = useFigures(() => props.read(page.value), { key: () => [page.value, props.filter] })
</script>

<template>
  <Loaded v-slot="{ data }" :figures="list" timed>
    <div class="card stack" :aria-busy="list.busy">
      <slot v-if="data.items.length" :items="data.items" />
      <p v-else class="quiet">{{ $t('funds.empty') }}</p>
      <Pager v-model="page" :more="!!data.next" />
    </div>
  </Loaded>
</template>
