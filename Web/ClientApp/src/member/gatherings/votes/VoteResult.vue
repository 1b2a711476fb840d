<script setup lang="ts">
import { computed } from 'vue'
import type { VoteRecord } from '@/shared/api/schema'
import Bar from '@/shared/components/Bar.vue'
import { useFormat } from '@/shared/format/useFormat'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import { MARKS, SUMS } from './useVotes'

/** How a vote ended. */
const props = defineProps<{
  vote: VoteRecord
  /** Text only, for the minutes. */
  plain?: boolean
}>()
const { t, count } = useFormat()
const result = computed(() => props.vote.result)
const motion = computed(() => (props.vote.candidates.length ? undefined : result.value))
const verdict = computed(() => t(result.value?.passed ? 'votes.passed' : 'votes.failed'))
const figure = (word: string, n: number) => `${t(`votes.${word}`)} ${count(n)}`

const figures = computed(() => {
  const { vote, plain } = props
  const counts = motion.value
    ? MARKS.map((it) => figure(it, motion.value![it]))
    : [t(vote.needed > 1 ? 'votes.toWin' : 'votes.mostWin', { n: vote.needed })]
  return [
    figure('base', vote.base),
    figure('present', vote.present),
    ...counts,
    ...(plain && motion.value ? [verdict.value] : []),
  ]
})
const notes = computed(() => {
  const { method, scrutineers } = props.vote
  const it = result.value!
  return [
    t(`votes.method.${method}`),
    ...(it.paper ? SUMS.map((sum) => figure(sum, it.paper![sum])) : []),
    ...(['written', 'unopened', 'hands', 'granted'] as const)
      .filter((part) => it[part])
      .map((part) => t(`votes.includes.${part}`, { n: it[part] })),
    ...(scrutineers.length
      ? [
          `${t('votes.scrutineers')} ${scrutineers.map((it) => nameOf(it) || t('common.withheld')).join(t('votes.comma'))}`,
        ]
      : []),
  ]
})
</script>

<template>
  <div class="result" data-testid="vote-result" :data-passed="result?.passed">
    <h3>{{ vote.title }}</h3>
    <p v-if="vote.state === 'void'">{{ t('votes.voided', { reason: vote.voidReason }) }}</p>
    <template v-else-if="result">
      <template v-if="motion && !plain">
        <p class="figure" :class="{ passed: motion.passed }">
          {{ t('votes.verdict', { verdict, ayes: count(motion.ayes), needed: count(vote.needed) }) }}
        </p>
        <Bar :share="Math.min(1, motion.ayes / vote.base)" :mark="vote.needed / vote.base" />
      </template>
      <p class="small">{{ figures.join(' · ') }}</p>
      <ul v-if="result.lines.length">
        <li v-for="it in result.lines" :key="it.member" class="row" data-testid="vote-line">
          <b><PersonName :of="it" /></b>
          <span v-if="result.elected.includes(it.member)" class="tag pine">{{ t('votes.elected') }}</span>
          <span v-else-if="result.tied.includes(it.member)" class="tag">{{ t('votes.tied') }}</span>
          <span class="small">
            {{ figure('ayes', it.ayes) }} ·
            {{
              it.writtenIn
                ? t('votes.writeIn')
                : `${figure('against', it.noes)} · ${figure('abstentions', it.abstentions)}`
            }}
          </span>
        </li>
      </ul>
      <p class="tiny quiet">{{ notes.join(' · ') }}</p>
      <p v-if="plain && (vote.resolution || vote.note)" class="small">{{ vote.resolution ?? vote.note }}</p>
    </template>
    <p v-else class="quiet">{{ t('votes.running') }}</p>
  </div>
</template>

<style scoped>
.result {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 8px;
  break-inside: avoid;
}
.passed {
  color: var(--pine);
}
li {
  row-gap: 0;
  padding-block: 4px;
}
</style>
