<script setup lang="ts">
import AdminPage from '@/admin/admin/AdminPage.vue'
import { del } from '@/shared/api/http'
import ActButton from '@/shared/pages/ActButton.vue'
import { useReader } from '@/shared/reading/useReader'
import { certificateApi, reopenAt } from './api'
import CertificateDetails from './CertificateDetails.vue'
import SpeakersCard from './SpeakersCard.vue'

const api = certificateApi('admin')
const { data, refusal, load } = useReader(api.state)
const withdraw = async () => reopenAt((await del('/api/admin/certificate')).https.sharedOrigin)
</script>

<template>
  <AdminPage :data="data" :refusal="refusal" @reload="load">
    <SpeakersCard v-if="data" :api="api" :state="data" />
    <section v-if="data?.certificate" class="card stack">
      <h2>{{ $t('https.current') }}</h2>
      <p v-if="data.source !== 'selfMade' && data.certificate.renewFrom < Date.now()" class="fault">
        {{ $t(data.certificate.validUntil < Date.now() ? 'https.expired' : 'https.due') }}
      </p>
      <CertificateDetails :facts="data.certificate" />
      <div v-if="data.source === 'uploaded'">
        <ActButton :label="$t('https.withdraw')" testid="certificate-withdraw" :run="withdraw">
          <p>{{ $t('https.withdrawAsk') }}</p>
        </ActButton>
      </div>
    </section>
  </AdminPage>
</template>
