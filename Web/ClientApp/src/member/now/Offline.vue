<script setup lang="ts">
import { useStudy } from '@/shared/stores/study'
import NewsList from '@/member/study/NewsList.vue'
import TodayStudy from '@/member/study/TodayStudy.vue'
import Urgent from '@/member/study/Urgent.vue'

/** Today as it was last seen, when the app starts without a network. */
const study = useStudy()
study.recall()
</script>

<template>
  <div v-if="study.week" class="stack" data-testid="today-offline">
    <h1>{{ $t('now.title') }}</h1>
    <Urgent />
    <TodayStudy />
    <NewsList :items="study.news" />
  </div>
</template>
