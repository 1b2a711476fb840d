<script setup lang="ts">
import PageRows from '@/shared/pages/PageRows.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useConsultations } from '@/shared/stores/consultations'

/** 找支部: asks what it is about, and leads to the right kind of case. */
const questions = useConsultations()
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <div class="spread">
      <h2>{{ $t('cases.about') }}</h2>
      <RouterLink class="link small" to="/me/requests" data-testid="to-requests-own">{{
        $t('cases.mine')
      }}</RouterLink>
    </div>
    <PageRows v-slot="{ to }">
      <span v-if="to === '/ask' && questions.unread" class="tag ink">{{
        $t('nav.replied', { n: questions.unread })
      }}</span>
    </PageRows>
    <!-- In a tab of its own: leaving this one would show in who is online. -->
    <a href="/box/" target="_blank" rel="noopener noreferrer" class="card note" data-testid="report-link">
      <b>{{ $t('cases.report') }}</b>
      <span class="small quiet">{{ $t('cases.reportLine') }}</span>
    </a>
  </div>
</template>

<style scoped>
.note {
  display: grid;
  border: 1px solid var(--edge);
  text-decoration: none;
}
</style>
