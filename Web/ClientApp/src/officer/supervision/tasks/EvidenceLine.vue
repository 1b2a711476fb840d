<script setup lang="ts">
import { computed } from 'vue'
import { factsOf, today } from '@/officer/supervision/assessment/pages'
import type { Evidence } from '@/shared/api/schema'
import { percent } from '@/shared/format/percent'
import { useFormat } from '@/shared/format/useFormat'
import Figure from '@/shared/pages/Figure.vue'

/** What proves a measure or a goal, and what the facts say now. */
const props = defineProps<{ evidence: Evidence; node: string; year: number | string; asOf: number }>()
const { t, term } = useFormat()
const proof = computed(() => props.evidence.proof)
const counted = computed(() => Math.min(Number(props.year), Number(today().slice(0, 4))))
const what = computed(() =>
  proof.value.kind === 'gatherings'
    ? term(
        'type',
        proof.value.subject.replace(/^./, (first) => first.toLowerCase()),
      )
    : t(`tasks.proof.${proof.value.kind}`),
)
const way = computed(() => {
  const { from, target } = proof.value
  return t(from === undefined ? 'tasks.aim' : 'tasks.towards', { from: percent(from), to: percent(target) })
})
const facts = computed(() =>
  proof.value.kind === 'visits' ? '/org/visits' : `/org/ledger?node=${props.node}&year=${counted.value}`,
)
</script>

<template>
  <Figure
    v-if="evidence.ratio"
    class="small"
    :ratio="evidence.ratio"
    :as-of="asOf"
    :to="factsOf(proof.subject, node, counted)"
  >
    · {{ way }}
  </Figure>
  <p v-else-if="proof.kind === 'account'" class="small quiet">{{ t('tasks.proven', { what }) }}</p>
  <p v-else class="small quiet">
    <RouterLink class="link" :to="facts">{{ t('tasks.proven', { what }) }}</RouterLink>
    {{ evidence.count }}/{{ proof.target }}
  </p>
</template>
