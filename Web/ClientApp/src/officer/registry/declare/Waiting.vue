<script setup lang="ts">
import { shallowRef } from 'vue'
import { answerDeclaration, readDeclarations, type DeclarationLine } from '@/member/organisation/rights/api'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import WaitingRow from '@/shared/pages/WaitingRow.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNodeNotices } from '@/shared/live/useNodeNotices'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'
import PageTitle from '@/shared/pages/PageTitle.vue'
import AcceptSheet from './AcceptSheet.vue'

/** People who declared that they have no organisation, the longest waiting first; looking is on record. */
const { t, term } = useFormat()
const session = useSession()
const { data: lines, refusal, load } = useReader(async () => (await readDeclarations()).lines)
const accepting = shallowRef<DeclarationLine>()
const answering = shallowRef<DeclarationLine>()
useNodeNotices(() => [...new Set(session.me?.offices.map((it) => it.node) ?? [])], ['declarations'], load)

const answer = async (text: string) => {
  await answerDeclaration(answering.value!.id, { text })
  await load()
}
function answerInstead() {
  answering.value = accepting.value
  accepting.value = undefined
}
const about = (it: DeclarationLine) =>
  [
    term('category', it.category),
    it.member && t('declare.isMember'),
    it.place,
    it.employer,
    it.phone,
    it.joined,
  ]
    .filter(Boolean)
    .join(' · ')
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <StateBlock v-if="refusal && !lines" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!lines" as="waiting" />
    <StateBlock v-else-if="!lines.length" :title="t('declare.nobody')" :text="t('declare.nobodyLine')" />
    <ol v-else class="card" aria-live="polite">
      <WaitingRow
        v-for="(it, at) in lines"
        :key="it.id"
        :since="it.at"
        :due="it.due"
        :what="it.name"
        :limit="about(it)"
        data-testid="declaration-line"
      >
        <button
          type="button"
          class="button slim"
          :class="{ primary: !at }"
          data-testid="declaration-accept"
          @click="accepting = it"
        >
          {{ t('declare.handle') }}
        </button>
      </WaitingRow>
    </ol>
    <AcceptSheet
      v-if="accepting"
      :line="accepting"
      @close="accepting = undefined"
      @done="load"
      @answer="answerInstead"
    />
    <ConfirmSheet
      v-if="answering"
      :title="t('declare.answer')"
      :text="answering.name"
      :ask="t('declare.answerText')"
      limit="AnswerDeclaration.text"
      :confirm="t('declare.answer')"
      :run="answer"
      @close="answering = undefined"
    />
  </div>
</template>
