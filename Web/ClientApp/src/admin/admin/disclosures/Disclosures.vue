<script setup lang="ts">
import AdminPage from '@/admin/admin/AdminPage.vue'
import Quarters from '@/officer/cases/sealed/Quarters.vue'
import { get } from '@/shared/api/http'
import { useLoaded } from '@/shared/pages/useLoaded'

/** All that operators learn of confidential reports. */
const { data, refusal, load } = useLoaded(() => get('/api/admin/disclosures'))
</script>

<template>
  <AdminPage :data="data" :refusal="refusal" @reload="load">
    <Quarters v-if="data" :quarters="data" />
  </AdminPage>
</template>
