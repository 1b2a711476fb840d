<script setup lang="ts">
import { useFormat } from '@/shared/format/useFormat'
import { useStudy } from '@/shared/stores/study'
import OfflineDues from '@/member/dues/OfflineCard.vue'
import TodayStudy from '@/member/study/TodayStudy.vue'
import Urgent from '@/member/study/Urgent.vue'
import ConcernRow from './ConcernRow.vue'
import { readSaved } from './saved'

/** Today as it was last seen, when the app starts without a network. */
const { t, day, clock } = useFormat()
const study = useStudy()
study.recall()
const { sessions, dues, answers, notices, census, transfers, later } = readSaved()
const replies = study.week?.replies.map((it) => ({
  what: t('now.replied', { who: it.name }),
  line: it.text || t('room.voice'),
}))
const below = [answers, replies, notices, census, transfers, later].flatMap((rows) => rows ?? [])
</script>

<template>
  <div v-if="study.week" class="stack" data-testid="today-offline">
    <h1>{{ t('now.title') }}</h1>
    <p v-if="study.keptAt" class="small quiet">
      {{ t('study.kept', { t: `${day(study.keptAt)} ${clock(study.keptAt)}` }) }}
    </p>
    <Urgent />
    <ul v-if="sessions?.length" class="list">
      <ConcernRow v-for="(row, index) in sessions" :key="index" v-bind="row" />
    </ul>
    <OfflineDues v-if="dues?.unpaid" />
    <ul v-if="below.length" class="list">
      <ConcernRow v-for="(row, index) in below" :key="index" v-bind="row" />
    </ul>
    <TodayStudy undated />
    <p class="small quiet">{{ t('now.end') }}</p>
  </div>
  <OfflineDues v-else-if="dues?.unpaid" />
</template>
