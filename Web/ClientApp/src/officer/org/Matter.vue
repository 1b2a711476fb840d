<script setup lang="ts">
import { computed } from 'vue'
import type { MatterView } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { useI18n } from '@/shared/i18n'
import WaitingRow from '@/shared/pages/WaitingRow.vue'
import { atLeast, pathOf } from './matters'

/** Matters of one kind that wait, as one row with the next step. */
const props = defineProps<{ matter: MatterView; first: boolean }>()
const { t, day } = useFormat()
const { te } = useI18n()
function word(key: string) {
  const { kind, variant, title, count } = props.matter
  const special = `org.${kind}.${variant}.${key}`
  return t(te(special) ? special : `org.${kind}.${key}`, { title, n: atLeast(count) })
}
const limit = computed(() => {
  const { due, count } = props.matter
  // A time limit that ends at midnight is over with the day before.
  return due ? t(count > 1 ? 'org.firstBy' : 'org.by', { day: day(due - 1) }) : word('line')
})
</script>

<template>
  <WaitingRow
    :since="matter.since"
    :due="matter.due"
    :what="word(matter.count > 1 ? 'many' : 'one')"
    :limit="limit"
    :theirs="matter.theirs"
    :data-testid="`matter-${matter.kind}`"
  >
    <RouterLink class="button slim" :class="{ primary: first }" :to="pathOf(matter)">{{
      word('act')
    }}</RouterLink>
  </WaitingRow>
</template>
