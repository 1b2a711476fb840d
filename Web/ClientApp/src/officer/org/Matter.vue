<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/shared/api/http'
import type { MatterView } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import WaitingRow from '@/shared/pages/WaitingRow.vue'
import { pathOf } from './matters'
import { useLineWords } from './useLineWords'

/** Matters of one kind that wait, as one row with the next step. */
const props = defineProps<{ matter: MatterView; first: boolean }>()
const { t, day } = useFormat()
const { word, what } = useLineWords()
const limit = computed(() => {
  const { due, count } = props.matter
  // A time limit that ends at midnight is over with the day before.
  return due ? t(count > 1 ? 'org.firstBy' : 'org.by', { day: day(due - 1) }) : word(props.matter, 'line')
})

// A look at this name is on record, so it is asked for once, and only for a line that is shown.
const name = ref('')
const unseen = computed(() => props.matter.kind === 'unseen' && props.matter.count === 1 && props.matter.id)
watch(
  unseen,
  async (id) => {
    name.value = ''
    const read = id && (await get('/api/unseen/{id}/name', { id }).catch(() => undefined))
    if (read && id === unseen.value) name.value = read.name
  },
  { immediate: true },
)
</script>

<template>
  <WaitingRow
    :since="matter.since"
    :due="matter.due"
    :what="name ? word({ ...matter, title: name }, 'named') : what(matter)"
    :limit="limit"
    :theirs="matter.theirs"
    :data-testid="`matter-${matter.kind}`"
  >
    <RouterLink class="button slim" :class="{ primary: first }" :to="pathOf(matter)">{{
      word(matter, 'act')
    }}</RouterLink>
  </WaitingRow>
</template>
