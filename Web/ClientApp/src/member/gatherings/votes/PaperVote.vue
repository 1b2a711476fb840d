<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { VoteRecord } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import { useSession } from '@/shared/stores/session'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import CountSheet from './CountSheet.vue'
import { MARKS, SUMS, type Votes } from './useVotes'

/** A vote on paper. Everybody sees how far the count is; only scrutineers see its numbers. */
const props = defineProps<{ votes: Votes; vote: VoteRecord; main?: boolean }>()
const { t } = useFormat()
const { id, mine, load } = props.votes
const me = useSession().me?.member ?? ''
const counting = ref(false)
const entered = computed(() => mine.value?.entered)
const mayCount = computed(() => mine.value?.chair || props.vote.scrutineers.some((it) => it.member === me))
const writtenIn = (person: string) =>
  nameOf(mine.value?.electable?.find((it) => it.member === person)) || person
const figures = <Name extends string>(names: readonly Name[], of: Record<Name, number>) =>
  names.map((it) => `${t(`votes.${it}`)} ${of[it]}`).join(' · ')
const { busy, refusal, submit } = useCommand(() =>
  post(
    '/api/gatherings/{id}/votes/{vote}/confirm',
    { version: entered.value!.version },
    { id, vote: props.vote.id },
  ).finally(load),
)
</script>

<template>
  <p v-if="vote.candidates.length">{{ vote.candidates.map(nameOf).join(t('votes.comma')) }}</p>
  <p role="status">{{ t(vote.confirmed ? 'votes.count.waiting' : 'votes.count.onPaper') }}</p>
  <p class="row small">
    {{ t('votes.scrutineers') }}
    <span
      v-for="it in vote.scrutineers"
      :key="it.member"
      class="tag"
      :class="{ pine: vote.confirmed?.includes(it.member) }"
    >
      {{ nameOf(it) }} {{ vote.confirmed?.includes(it.member) ? t('votes.count.confirmed') : '' }}
    </span>
  </p>
  <template v-if="entered">
    <ul class="small" data-testid="count-entered">
      <li>{{ figures(SUMS, entered.count.sums) }}</li>
      <li v-for="(line, at) in entered.count.lines" :key="at">
        <b><PersonName :of="vote.candidates[at]" /></b> {{ figures(MARKS, line) }}
      </li>
      <li v-for="it in entered.count.writeIns" :key="it.person">
        <b>{{ writtenIn(it.person) }}</b> {{ t('votes.writeIn') }} {{ it.ayes }}
      </li>
    </ul>
    <RefusalNote :refusal="refusal" />
    <button
      v-if="!vote.confirmed?.includes(me)"
      type="button"
      class="button wide"
      :class="{ primary: main }"
      :aria-busy="busy"
      data-testid="count-confirm"
      @click="submit"
    >
      {{ t('votes.count.confirm') }}
    </button>
  </template>
  <button
    v-if="mayCount"
    type="button"
    class="button wide"
    data-testid="count-enter"
    @click="counting = true"
  >
    {{ t(vote.confirmed ? 'votes.count.again' : 'votes.count.title') }}
  </button>
  <CountSheet v-if="counting" :votes="votes" :vote="vote" @close="counting = false" />
</template>
