<script setup lang="ts">
import OwnApplication from '@/member/supervision/selections/OwnApplication.vue'
import { post } from '@/shared/api/http'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useLinked } from './useLinked'

/** The application of somebody without an account. */
const { data, refusal, load, link } = useLinked((link) => post('/api/applicant', { link }))
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ $t('contacts.applicant.title') }}</h1>
    <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!data" :rows="6" />
    <template v-else>
      <p class="quiet">{{ $t('contacts.applicant.lead') }}</p>
      <OwnApplication :key="data.id" :application="data" :link="link" @done="load" />
    </template>
  </div>
</template>
