<script setup lang="ts">
import { computed, ref } from 'vue'
import {
  giveBack,
  reachOut,
  readTransfer,
  sendTransfer,
  WAYS,
  withdraw,
  type TransferPage,
  type OutreachMethod,
} from './api'
import { post } from '@/shared/api/http'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import AdvanceSheet from './AdvanceSheet.vue'
import { isRunning, yesOf } from './stages'

/** What whoever looks at a case may do with it now. */
const props = defineProps<{ page: TransferPage }>()
const emit = defineEmits<{ changed: [page: TransferPage] }>()
const { t } = useFormat()
const it = computed(() => props.page.transfer)
const open = ref<'advance' | 'return' | 'withdraw' | 'send' | 'reach' | 'undo'>()
const way = ref<OutreachMethod>('visit')
const running = computed(() => isRunning(it.value.state))
const own = computed(() => it.value.as === 'member')
const pocket = computed(
  () =>
    it.value.as === 'source' &&
    !!it.value.issuedAt &&
    (it.value.state === 'inTransit' || it.value.state === 'expired'),
)
async function run(work: Promise<TransferPage>) {
  emit('changed', await work)
}
async function undo(reason: string) {
  const { id } = it.value
  await post('/api/transfers/{id}/undo', { reason }, { id })
  await run(readTransfer(id))
}
</script>

<template>
  <div v-if="(running && (it.mine || own)) || it.mayWithdraw || it.mayUndo || pocket" class="row">
    <template v-if="it.mine">
      <button type="button" class="button primary" data-testid="transfer-advance" @click="open = 'advance'">
        {{ t(`transfer.yes.${yesOf(it)}`) }}
      </button>
      <button type="button" class="button" data-testid="transfer-return" @click="open = 'return'">
        {{ t('transfer.return') }}
      </button>
    </template>
    <button
      v-if="own && it.state === 'draft'"
      type="button"
      class="button primary"
      data-testid="transfer-send"
      @click="open = 'send'"
    >
      {{ t('transfer.send') }}
    </button>
    <button
      v-if="it.mayWithdraw"
      type="button"
      class="button"
      data-testid="transfer-withdraw"
      @click="open = 'withdraw'"
    >
      {{ t(it.state === 'draft' ? 'transfer.draftDiscard' : 'transfer.withdraw') }}
    </button>
    <button v-if="it.mayUndo" type="button" class="button" data-testid="transfer-undo" @click="open = 'undo'">
      {{ t('transfer.undo') }}
    </button>
    <button v-if="pocket" type="button" class="button" data-testid="transfer-reach" @click="open = 'reach'">
      {{ t('transfer.reach') }}
    </button>
    <AdvanceSheet
      v-if="open === 'advance'"
      :item="it"
      @close="open = undefined"
      @changed="emit('changed', $event)"
    />
    <ConfirmSheet
      v-if="open === 'return'"
      :title="t('transfer.return')"
      :text="t('transfer.returnText')"
      :ask="t('transfer.reasonAsk')"
      limit="ReturnTransfer.why"
      :confirm="t('transfer.return')"
      :run="(why: string) => run(giveBack(it.id, why))"
      @close="open = undefined"
    />
    <ConfirmSheet
      v-if="open === 'withdraw'"
      :title="t(it.state === 'draft' ? 'transfer.draftDiscard' : 'transfer.withdraw')"
      :text="t(it.state === 'draft' ? 'transfer.draftDiscardText' : 'transfer.withdrawText')"
      :confirm="t(it.state === 'draft' ? 'transfer.draftDiscard' : 'transfer.withdraw')"
      :run="() => run(withdraw(it.id))"
      @close="open = undefined"
    />
    <ConfirmSheet
      v-if="open === 'send'"
      :title="t('transfer.send')"
      :text="`${it.sourceName} → ${it.targetName}`"
      :confirm="t('transfer.send')"
      :run="() => run(sendTransfer(it.id))"
      @close="open = undefined"
    />
    <ConfirmSheet
      v-if="open === 'reach'"
      :title="t('transfer.reach')"
      :ask="t('transfer.reachNote')"
      limit="ReachOut.note"
      :confirm="t('act.save')"
      :run="(note: string) => run(reachOut(it.id, way, note))"
      @close="open = undefined"
    />
    <ConfirmSheet
      v-if="open === 'undo'"
      :title="t('transfer.undo')"
      :text="t('transfer.undoText')"
      :ask="t('transfer.reasonAsk')"
      limit="UndoAcceptance.reason"
      :confirm="t('transfer.undo')"
      :run="undo"
      @close="open = undefined"
    />
    <select
      v-if="pocket"
      v-model="way"
      class="input way"
      :aria-label="t('transfer.reachWay')"
      data-testid="transfer-way"
    >
      <option v-for="one in WAYS" :key="one" :value="one">{{ t(`transfer.way.${one}`) }}</option>
    </select>
  </div>
</template>

<style scoped>
.way {
  width: auto;
}
</style>
