<script setup lang="ts">
import { computed } from 'vue'
import type { HallVote } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import WallBars from './WallBars.vue'

/** A vote on the wall: the number of ballots while it is open, then the result. */
const props = defineProps<{ vote: HallVote }>()
const labelOf = (it: { name: string; place?: number }) => (it.place ? `${it.place}. ${it.name}` : it.name)
const CHOICES = ['aye', 'no', 'abstain']
const { t } = useFormat()
const rows = computed(() => {
  const { counts, candidates, needed } = props.vote
  if (counts)
    return counts.map((votes, index) => ({
      label: t(`hall.vote.${CHOICES[index]}`),
      votes,
      needed: index ? 0 : needed,
    }))
  return candidates.map((it) => ({ label: labelOf(it), votes: it.ayes, needed }))
})
const outcome = computed(() => {
  const { state, method, ballots, counts, passed, needed, candidates } = props.vote
  if (state === 'void') return t('hall.vote.void')
  if (state === 'open') return t(method === 'paper' ? 'hall.vote.paper' : 'hall.vote.ballots', { n: ballots })
  if (counts) return t(passed ? 'hall.vote.passed' : 'hall.vote.failed', { ayes: counts[0], needed })
  const names = candidates
    .filter((it) => it.elected)
    .map(labelOf)
    .join(t('waiting.comma'))
  return t(names ? 'hall.vote.elected' : 'hall.vote.nobody', { names })
})
</script>

<template>
  <section data-testid="hall-vote" :data-state="vote.state">
    <h2>{{ vote.title }}</h2>
    <p class="outcome" role="status">{{ outcome }}</p>
    <WallBars :rows="rows" :total="vote.base" />
  </section>
</template>

<style scoped>
.outcome {
  margin-top: 0.3em;
  font-size: 2em;
  font-weight: 600;
}
</style>
