<script setup lang="ts">
import AdminPage from '@/admin/admin/AdminPage.vue'
import Quarters from '@/officer/cases/sealed/Quarters.vue'
import { useGet } from '@/shared/reading/useGet'

/** All that operators learn of confidential reports. */
const { data, refusal, load } = useGet('/api/admin/disclosures')
</script>

<template>
  <AdminPage :data="data" :refusal="refusal" @reload="load">
    <Quarters v-if="data" :quarters="data" />
  </AdminPage>
</template>
