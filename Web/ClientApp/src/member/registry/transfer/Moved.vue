<script setup lang="ts">
import { useReader } from '@/shared/reading/useReader'
import { readMoved } from './api'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Whom a unit's case moves; asked for only when somebody looks, because each look is on record. */
const props = defineProps<{ id: string; count: number }>()
const { t } = useFormat()

const {
  data: names,
  refusal,
  load,
} = useReader(async () => (await readMoved(props.id)).names, { key: () => props.id, when: () => false })
const open = (event: Event) => (event.target as HTMLDetailsElement).open && !names.value && load()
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
