<script setup lang="ts">
import { certificateApi } from '@/admin/admin/https/api'
import SpeakersCard from '@/admin/admin/https/SpeakersCard.vue'
import { useReader } from '@/shared/reading/useReader'

/** Below every step of the set-up, which does not wait for a certificate. */
const props = defineProps<{ headers: Record<string, string> }>()
const api = certificateApi('setup', props.headers)
const { data } = useReader(api.state)
</script>

<template>
  <SpeakersCard v-if="data" :api="api" :state="data">
    <p v-if="data.source === 'selfMade'" class="small quiet">{{ $t('https.later') }}</p>
  </SpeakersCard>
</template>
