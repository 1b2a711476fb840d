<script setup lang="ts">
import { ref } from 'vue'
import { get, link, post } from '@/shared/api/http'
import type { FundEntry, FundEntryView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useMoney } from '@/member/dues/money'
import Field from '@/shared/forms/Field.vue'
import type { Draft } from './entries'
import EntrySheet from './EntrySheet.vue'
import Paged from './Paged.vue'
import { useAccounts } from './useAccounts'

const props = defineProps<{ id: string; finance: boolean }>()
const { t, amount, date } = useMoney()
const { nameOf } = useAccounts()
const read = (page: number) => get('/api/nodes/{id}/funds/entries', { id: props.id, page })
const signing = ref<{ entry: FundEntry; step: string }>()
const draft = ref<Draft>()
const reason = ref('')

const joined = (...parts: unknown[]) => parts.filter(Boolean).join(' · ')
const isOpening = (it: FundEntry) => it.kind === 'adjust' && it.account === 'surplus'
const titleOf = (it: FundEntry) =>
  joined(
    t(isOpening(it) ? 'funds.opening.title' : `funds.kinds.${it.kind}`),
    it.year,
    it.fen && amount(it.fen),
  )

function stepsOf({ entry: { state, kind }, mine, own, reverseAt }: FundEntryView): string[] {
  if (state === 'inTransit') return mine ? ['arrived', 'sendBack'] : reverseAt ? ['recall'] : []
  if (state === 'pending')
    return mine ? [kind === 'ask' ? 'allocate' : 'sign', 'refuse'] : own ? ['withdraw'] : []
  return reverseAt ? ['reverse'] : []
}

function take({ entry, reverseAt }: FundEntryView, step: string) {
  const { id: subject, node, target, source, account, fen, memo } = entry
  reason.value = ''
  if (step === 'reverse' || step === 'recall')
    draft.value = { kind: 'reverse', node: reverseAt!, subject, fen }
  else if (step === 'allocate')
    draft.value = { kind: step, node: target!, target: node, subject, source, account, fen, memo }
  else signing.value = { entry, step }
}

async function sign() {
  const { entry, step } = signing.value!
  await post(
    '/api/funds/entries/{id}',
    {
      from: entry.state,
      agree: step === 'sign' || step === 'arrived',
      reason: reason.value || undefined,
    },
    { id: entry.id },
  )
  signing.value = undefined
}
</script>

<template>
  <Paged v-slot="{ items }" :read="read">
    <ul class="list" data-testid="funds-entries">
      <li v-for="it in items" :key="it.entry.id">
        <p class="spread">
          <b>{{ titleOf(it.entry) }}</b>
          <span class="tag" :class="{ pine: it.entry.state === 'done', ochre: it.late }">{{
            t(`funds.states.${it.late ? 'late' : it.entry.state}`)
          }}</span>
        </p>
        <p>{{ joined(it.targetName ? `${it.nodeName} → ${it.targetName}` : it.nodeName, it.entry.memo) }}</p>
        <p v-if="it.reversedWhy" class="small">{{ t('funds.reversedWhy', { why: it.reversedWhy }) }}</p>
        <p v-if="it.entry.account || it.entry.document" class="small quiet">
          {{
            joined(
              t(`dues.sources.${it.entry.source}`),
              it.entry.account && nameOf(it.entry.account),
              it.entry.document,
              it.entry.minutes && t('funds.byMinutes'),
              it.entry.decidedOn && `${t('funds.decidedOn')} ${date(it.entry.decidedOn)}`,
            )
          }}
        </p>
        <p v-if="it.entry.attachment" class="row small">
          <a
            class="link"
            :href="link('/api/funds/entries/{id}/document', { id: it.entry.id })"
            target="_blank"
            >{{ t('funds.viewDocument') }}</a
          >
          <RouterLink v-if="it.entry.minutes && !finance" class="link" :to="`/minutes/${it.entry.minutes}`">{{
            t('funds.minutes')
          }}</RouterLink>
        </p>
        <div class="row">
          <p class="small quiet who">
            {{ joined(date(it.entry.at), it.entry.madeName, it.entry.signedName) }}
          </p>
          <div class="row">
            <button
              v-for="step in stepsOf(it)"
              :key="step"
              type="button"
              class="button slim"
              :data-testid="`entry-${step}`"
              @click="take(it, step)"
            >
              {{ t(`funds.steps.${step}`) }}
            </button>
          </div>
        </div>
      </li>
    </ul>
  </Paged>
  <FormSheet
    v-if="signing"
    :title="titleOf(signing.entry)"
    :confirm="t(`funds.steps.${signing.step}`)"
    testid="entry-confirm"
    :run="sign"
    @close="signing = undefined"
  >
    <p>{{ signing.entry.memo }}</p>
    <Field
      v-if="signing.step === 'sendBack'"
      v-model="reason"
      :label="t('dues.reason')"
      limit="SignFundEntry.reason"
    />
  </FormSheet>
  <EntrySheet v-if="draft" :draft="draft" @close="draft = undefined" />
</template>

<style scoped>
.who {
  margin-right: auto;
}
</style>
