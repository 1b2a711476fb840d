<script setup lang="ts">
import { get, post } from '@/shared/api/http'
import type { GiveReason } from '@/shared/api/schema'
import VoteResult from '@/member/gatherings/votes/VoteResult.vue'
import AskButton from './AskButton.vue'
import ElectionDesk from './ElectionDesk.vue'
import SubjectPage from './SubjectPage.vue'
import { useWatched } from './useWatched'

const { id } = defineProps<{ id: string }>()
const { data, refusal, load } = useWatched(
  () => get('/api/elections/{id}', { id }),
  (it) => it.election.node,
)
const cancel = (asked: GiveReason) => post('/api/elections/{id}/cancel', asked, { id }).then(load)
</script>

<template>
  <SubjectPage
    v-slot="{ view }"
    :data="data"
    :refusal="refusal"
    :title="() => $t('elections.one')"
    @retry="load"
  >
    <ElectionDesk class="card main" :view="view" :reload="load" />
    <section v-if="view.votes.length" class="card stack">
      <h2>{{ $t('elections.votes') }}</h2>
      <ul class="list">
        <li v-for="it in view.votes" :key="it.id"><VoteResult :vote="it" /></li>
      </ul>
    </section>
    <AskButton
      v-if="view.mayCancel"
      :label="$t(view.election.stage === 'elected' ? 'elections.refuse' : 'elections.cancel')"
      testid="election-cancel"
      :text="$t('elections.cancelLine')"
      :ask="$t('elections.reason')"
      :run="cancel"
    />
  </SubjectPage>
</template>
