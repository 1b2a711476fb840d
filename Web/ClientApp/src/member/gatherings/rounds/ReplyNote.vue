<script setup lang="ts">
import { computed } from 'vue'
import type { OpinionReply } from '@/shared/api/schema'
import { toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { serverNow } from '@/shared/live/clock'
import { nameOf } from '@/shared/pages/people'
import { useRoundWords } from './useRoundWords'

/** The reply to an opinion, and what has become of it. */
const props = defineProps<{ reply: OpinionReply }>()
const { t, date } = useFormat()
const { ofPromise } = useRoundWords()
const isLate = computed(() => {
  const { due, result, lapse } = props.reply
  const owed = result ? result.due : due
  return lapse !== 'meetingVoided' && !!owed && owed < toField(serverNow()).slice(0, 10)
})
</script>

<template>
  <div class="reply small" :class="[reply.kind, { late: isLate }]" data-testid="opinion-reply">
    <p>
      <b>{{ t(`rounds.reply.${reply.kind}`) }}</b>
      {{ [reply.text, ofPromise(reply)].filter(Boolean).join(' · ') }}
      <span v-if="reply.version > 1" class="tiny">{{
        t('rounds.reply.changed', { name: nameOf(reply.by) || t('common.withheld'), day: date(reply.at) })
      }}</span>
    </p>
    <p v-if="reply.result" data-testid="promise-result">
      <b>{{
        t(`rounds.outcome.${reply.result.outcome}`, { day: reply.result.due && date(reply.result.due) })
      }}</b>
      {{ reply.result.text }} <span class="tiny">{{ date(reply.result.at) }}</span>
    </p>
    <p v-if="reply.lapse" data-testid="promise-lapse"><b>{{ t(`rounds.lapse.${reply.lapse}`) }}</b></p>
    <p v-if="isLate"><b>{{ t('rounds.outcome.late') }}</b></p>
  </div>
</template>

<style scoped>
.reply {
  padding: 8px 12px;
  border-radius: var(--r-s);
  background: var(--pine-soft);
  color: var(--pine);
}
.declined,
.withdrawn {
  background: var(--sunken);
  color: var(--ink);
}
.late {
  background: var(--ochre-soft);
  color: var(--ochre);
}
b {
  margin-right: 6px;
}
</style>
