<script setup lang="ts">
import { computed } from 'vue'
import type { VoteQuorum, VotingCounts } from '@/shared/api/schema'
import Bar from '@/shared/components/Bar.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useSession } from '@/shared/stores/session'

/** Whether enough voters are present, for each kind of vote that this meeting can hold. */
const props = defineProps<{ counts: VotingCounts; gates: VoteQuorum[] }>()
const { t, count } = useFormat()
const met = computed(() => props.counts.base > 0 && props.counts.present >= props.counts.gate)
const session = useSession()
</script>

<template>
  <div class="stack" data-testid="console-quorum" :data-met="met">
    <p v-if="!counts.base" class="quiet">{{ t('votes.chair.noBase') }}</p>
    <template v-else>
      <p class="small">
        {{
          t('votes.chair.voters', {
            base: count(counts.base),
            present: count(counts.present),
            onSite: count(counts.onSite),
          })
        }}
      </p>
      <Bar :share="counts.present / counts.base" :mark="counts.gate / counts.base" />
      <ul class="small">
        <li
          v-for="it in gates.filter(({ rule }) => rule !== 'election' || session.has('elections'))"
          :key="it.rule"
          class="spread"
        >
          <span
            >{{ t(`votes.rule.${it.rule}`) }} · {{ t('votes.chair.gate', { n: count(it.present) }) }}</span
          >
          <span v-if="counts.present >= it.present" class="tag pine">{{ t('votes.chair.enough') }}</span>
          <span v-else class="tag">{{
            t('votes.chair.short', { n: count(it.present - counts.present) })
          }}</span>
        </li>
      </ul>
    </template>
  </div>
</template>

<style scoped>
li + li {
  margin-top: 4px;
}
</style>
