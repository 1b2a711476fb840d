<script setup lang="ts">
import { shallowRef } from 'vue'
import { get, post } from '@/shared/api/http'
import type { WithdrawableDecision } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { i18n } from '@/shared/i18n'
import HistoryEntry from '@/shared/pages/HistoryEntry.vue'
import { useReader } from '@/shared/reading/useReader'

/** What was decided about a member and the reader may withdraw: all of it, or `only` one kind. */
const props = defineProps<{ member: string; only?: WithdrawableDecision['kind'] }>()
const emit = defineEmits<{ done: [] }>()
const { t, date } = useFormat()
const { data, refusal, load } = useReader(
  async () =>
    (await get('/api/members/{id}/decisions', { id: props.member })).decisions.filter(
      (it) => !props.only || it.kind === props.only,
    ),
  { key: () => [props.member, props.only] },
)
const asked = shallowRef<WithdrawableDecision>()

/** Where `what` is a word of the program and no name, it is put into the reader's language. */
function titleOf({ kind, what }: WithdrawableDecision) {
  const word = what.charAt(0).toLowerCase() + what.slice(1)
  const groups: Record<string, string> = { dismissal: 'terms.role', step: 'development.steps' }
  const key = `${groups[kind] ?? `remedies.what.${kind}`}.${word}`
  return t(`remedies.kinds.${kind}`, { what: i18n.global.te(key) ? t(key) : what })
}

async function withdraw(reason: string) {
  const decision = asked.value!
  await post('/api/members/{id}/decisions/withdraw', { key: decision.key, reason }, { id: props.member })
  await load()
  emit('done')
}
</script>

<template>
  <section v-if="data?.length" class="stack" data-testid="withdrawals">
    <h3>{{ t('remedies.title') }}</h3>
    <ul class="list">
      <li v-for="it in data" :key="it.key" class="spread">
        <HistoryEntry :what="titleOf(it)" :made="date(it.at)" />
        <button type="button" class="button slim" :data-testid="`withdraw-${it.kind}`" @click="asked = it">
          {{ t('remedies.withdraw') }}<span class="sr-only">{{ titleOf(it) }}</span>
        </button>
      </li>
    </ul>
  </section>
  <RefusalNote :refusal="refusal" />
  <ConfirmSheet
    v-if="asked"
    :title="titleOf(asked)"
    :text="t(asked.kind === 'step' ? 'remedies.stepLine' : 'remedies.line')"
    :ask="t('remedies.reason')"
    limit="WithdrawDecision.reason"
    :confirm="t('remedies.withdraw')"
    :run="withdraw"
    @close="asked = undefined"
  />
</template>
