<script setup lang="ts">
import { computed } from 'vue'
import { readCards, type Card } from '@/member/registry/transfer/api'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import WaitingRow from '@/shared/pages/WaitingRow.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import CardRow from '@/member/registry/transfer/CardRow.vue'
import { useReader } from '@/shared/reading/useReader'
import { nameOf } from '@/shared/pages/people'

/** Cards of the officer's own branch: given by it, and guests at it. */
const { t } = useFormat()
const { data: cards, refusal, load } = useReader(async () => (await readCards()).cards)
const asks = (it: Card) => it.state === 'requested' && it.as === 'home'
const waiting = computed(() => cards.value?.filter(asks) ?? [])
const others = computed(() => cards.value?.filter((it) => !asks(it)) ?? [])
useNotice(['card'], load)
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!cards" :rows="4" />
    <StateBlock v-else-if="!cards.length" class="card" :text="t('transfer.cardsNone')" />
    <ol v-if="waiting.length" class="card" aria-live="polite">
      <WaitingRow
        v-for="(it, at) in waiting"
        :key="it.id"
        :since="it.askedAt"
        :what="nameOf({ member: it.member, name: it.memberName })"
        :limit="`${it.homeName} → ${it.hostName}`"
      >
        <RouterLink
          class="button slim"
          :class="{ primary: !at }"
          :to="`/card/${it.id}`"
          data-testid="card-row"
          >{{ t('org.transfer.act') }}</RouterLink
        >
      </WaitingRow>
    </ol>
    <ul v-if="others.length" class="list card">
      <li v-for="it in others" :key="it.id"><CardRow :item="it" /></li>
    </ul>
  </div>
</template>
