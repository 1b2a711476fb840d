<script setup lang="ts">
import { shallowRef } from 'vue'
import { get } from '@/shared/api/http'
import type { VoteNames, VoteRecord } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import VoteResult from './VoteResult.vue'
import { MARKS, type Votes } from './useVotes'

/** A result in the room. If the vote was not secret, voters can see who voted how. */
const props = defineProps<{ votes: Votes; vote: VoteRecord }>()
const { id, room, view } = props.votes
const names = shallowRef<VoteNames>()
const { refusal, submit } = useCommand(async () => {
  names.value = await get('/api/gatherings/{id}/votes/{vote}/names', { id, vote: props.vote.id })
})
</script>

<template>
  <article class="card stack">
    <VoteResult :vote="vote" />
    <dl v-if="names" class="small" data-testid="vote-names">
      <template v-for="it in MARKS.filter((mark) => names![mark].length)" :key="it">
        <dt class="figure">{{ $t(`votes.${it}`) }}</dt>
        <dd>{{ names[it].join($t('votes.comma')) }}</dd>
      </template>
    </dl>
    <p v-else-if="vote.method === 'open' && vote.result && room?.isOpen.value && !view?.whyNot">
      <button type="button" class="button soft slim" data-testid="vote-who" @click="submit">
        {{ $t('votes.who') }}
      </button>
    </p>
    <RefusalNote :refusal="refusal" />
  </article>
</template>
