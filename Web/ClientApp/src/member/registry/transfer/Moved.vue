<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { readMoved } from './api'
import { refusalOf } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Whom a unit's case moves; asked for only when somebody looks, because each look is on record. */
const props = defineProps<{ id: string; count: number }>()
const { t } = useFormat()
const names = shallowRef<string[]>()
const refusal = ref<Refusal>()

async function open(event: Event) {
  if (!(event.target as HTMLDetailsElement).open || names.value) return
  try {
    names.value = (await readMoved(props.id)).names
  } catch (error) {
    refusal.value = refusalOf(error)
  }
}
</script>

<template>
  <details class="card fold" data-testid="unit-members" @toggle="open">
    <summary>{{ t('transfer.unitList', { n: count }) }}</summary>
    <RefusalNote :refusal="refusal" />
    <ul class="names">
      <li v-for="(name, index) in names" :key="index">{{ name }}</li>
    </ul>
  </details>
</template>

<style scoped>
.names {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(7rem, 1fr));
  gap: 4px 12px;
}
</style>
