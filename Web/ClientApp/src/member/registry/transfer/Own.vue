<script setup lang="ts">
import { computed, ref } from 'vue'
import { useReader } from '@/shared/reading/useReader'
import { readOwnTransfers, withdraw } from './api'
import Icon from '@/shared/components/Icon.vue'
import Loading from '@/shared/components/Loading.vue'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useSession } from '@/shared/stores/session'
import { useNotice } from '@/shared/live/useNotice'
import WaitingRow from '@/shared/pages/WaitingRow.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import CardRow from './CardRow.vue'
import Invited from './Invited.vue'
import { isClosed } from './stages'
import TransferRow from './TransferRow.vue'

/** Where my relation is, what is on its way, and my activity cards. */
const session = useSession()
const { t, day } = useFormat()
const { data: own, refusal, load } = useReader(readOwnTransfers)
const draft = computed(() => own.value?.transfers.find((it) => it.state === 'draft'))
const others = computed(() => own.value?.transfers.filter((it) => it !== draft.value) ?? [])
const waiting = computed(() => others.value.filter((it) => it.deadline && !isClosed(it.state)))
const dropping = ref<string>()
const running = computed(() => own.value?.transfers.some((it) => !isClosed(it.state)))
async function drop(id: string) {
  await withdraw(id)
  await load()
}
useNotice(['transfer', 'card'], load)
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <template v-if="!own">
      <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
      <Loading v-else :rows="4" />
    </template>
    <template v-else>
      <Invited
        v-if="own.invitation"
        :key="own.invitation.transfer"
        :invitation="own.invitation"
        @changed="load"
      />
      <section class="card stack">
        <p>
          {{ t(own.registered ? 'transfer.here' : 'transfer.notRegistered', { name: own.nodeName }) }}
        </p>
        <p v-if="own.propose" class="small" data-testid="transfer-propose">
          {{ t('transfer.propose', { name: own.propose.name }) }}
        </p>
        <template v-if="draft">
          <h2>{{ t('transfer.draftTitle') }}</h2>
          <p class="small" data-testid="transfer-draft">
            {{ draft.sourceName || t('transfer.outside') }} → <b>{{ draft.targetName }}</b>
            <span class="quiet"> · {{ t('transfer.draftSince', { t: day(draft.openedAt) }) }}</span>
          </p>
          <div class="row">
            <RouterLink class="button primary" :to="`/transfer/${draft.id}`" data-testid="draft-continue">{{
              t('transfer.draftContinue')
            }}</RouterLink>
            <button type="button" class="button" data-testid="draft-discard" @click="dropping = draft.id">
              {{ t('transfer.draftDiscard') }}
            </button>
          </div>
        </template>
        <RouterLink
          v-if="!running"
          class="button"
          :class="{ primary: !own.invitation }"
          to="/transfer/new"
          data-testid="transfer-start"
        >
          <Icon name="plus" />{{ t('transfer.start') }}
        </RouterLink>
      </section>
      <section class="card stack">
        <h2>{{ t('transfer.mine') }}</h2>
        <p v-if="!others.length" class="quiet">{{ t('transfer.none') }}</p>
        <ul class="list">
          <WaitingRow
            v-for="it in waiting"
            :key="it.id"
            :since="it.since"
            :due="it.deadline!"
            :what="t('transfer.underway', { name: it.targetName })"
            :limit="t('transfer.handled', { name: it.deskName })"
            data-testid="transfer-row"
          >
            <RouterLink class="button soft slim" :to="`/transfer/${it.id}`">{{
              t('transfer.look')
            }}</RouterLink>
          </WaitingRow>
          <li v-for="it in others.filter((it) => !waiting.includes(it))" :key="it.id">
            <TransferRow :item="it" />
          </li>
        </ul>
      </section>
      <section class="card stack">
        <h2>{{ t('transfer.cards') }}</h2>
        <p class="small quiet">{{ t('transfer.cardsLead') }}</p>
        <ul class="list">
          <li v-for="it in own.cards" :key="it.id"><CardRow :item="it" /></li>
        </ul>
        <RouterLink
          v-if="own.registered && !session.isAlone"
          class="button"
          to="/card/new"
          data-testid="card-start"
          >{{ t('transfer.cardAsk') }}</RouterLink
        >
      </section>
    </template>
    <ConfirmSheet
      v-if="dropping"
      :title="t('transfer.draftDiscard')"
      :text="t('transfer.draftDiscardText')"
      :confirm="t('transfer.draftDiscard')"
      :run="() => drop(dropping!)"
      @close="dropping = undefined"
    />
  </div>
</template>
