<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/shared/format/useFormat'
import { monthFromNow } from './money'
import SelectField from './SelectField.vue'

/** A list, because not every browser has a field for months. `from` and `to` count from this month. */
const props = defineProps<{ label: string; from: number; to: number }>()
const month = defineModel<string>({ required: true })
const { yearMonth } = useFormat()
const options = computed(() =>
  Array.from({ length: props.to - props.from + 1 }, (_, nth) => monthFromNow(props.to - nth)).map(
    (it) => [it, yearMonth(it.slice(0, 7))] as const,
  ),
)
</script>

<template>
  <SelectField v-model="month" :label="label" :options="options" />
</template>
