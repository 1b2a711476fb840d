<script setup lang="ts">
import { ref } from 'vue'
import type { Election, Run } from './api'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import SignSheet from './SignSheet.vue'

/** Members elect who leads: stand oneself, one secret vote each, most votes win. */
defineProps<{ election: Election; group: boolean; run: Run }>()
const { t, dayClock, count } = useFormat()
const standing = ref(false)
const choice = ref<{ member: string; name: string }>()
</script>

<template>
  <section class="card stack" data-testid="virtual-election">
    <h2>{{ t('virtual.election') }}</h2>
    <p>{{ t(`virtual.because.${election.cause}`) }}</p>
    <p class="small quiet">
      {{ t('virtual.closes', { t: dayClock(election.closesAt) }) }} ·
      {{ t('virtual.ballots', { n: count(election.ballots) }) }}
    </p>
    <p v-if="!election.candidates.length" class="quiet">{{ t('virtual.noCandidates') }}</p>
    <ul class="list">
      <li v-for="it in election.candidates" :key="it.member" class="spread">
        <span><PersonName :of="it" /></span>
        <button
          v-if="!election.voted"
          type="button"
          class="button slim"
          data-testid="election-vote"
          @click="choice = it"
        >
          {{ t('virtual.vote') }}
        </button>
      </li>
    </ul>
    <p v-if="election.voted" role="status" data-testid="election-voted">{{ t('virtual.voted') }}</p>
    <span v-if="election.stands" class="tag pine">{{ t('virtual.standing') }}</span>
    <button v-else type="button" class="button" data-testid="election-stand" @click="standing = true">
      {{ t('virtual.stand') }}
    </button>
    <SignSheet
      v-if="standing"
      :title="t('virtual.stand')"
      :documents="group ? [] : ['virtual-pledge']"
      :run="(signed) => run('stand', { pledge: signed['virtual-pledge'] ?? 0 })"
      @close="standing = false"
    />
    <ConfirmSheet
      v-if="choice"
      :title="t('virtual.vote')"
      :text="t('virtual.voteAsk', { name: nameOf(choice) })"
      :confirm="t('virtual.vote')"
      :run="() => run('vote', { candidate: choice!.member })"
      @close="choice = undefined"
    />
  </section>
</template>
